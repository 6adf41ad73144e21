package io.metastore.cli.etcdctl.production;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.cli.command.Client;
import io.metastore.cli.command.Invocation;
import io.metastore.tls.Expiry;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;

/**
 * What a member of etcd shows to a client. Its settings are not among that.
 *
 * @param quotaBytes 0 if it is unknown, and negative if there is none
 * @param certificateDaysLeft of its certificate for clients; empty without TLS
 * @param asksForCertificate etcd never asks for one without demanding it
 */
record EtcdFacts(
        Member member,
        StatusResponse status,
        long quotaBytes,
        OptionalLong certificateDaysLeft,
        boolean asksForCertificate) {

    static EtcdFacts read(Invocation call, Member member, String url) throws IOException {
        StatusResponse status;
        try (Client client = call.connectTo(url)) {
            status = client.status();
        }
        if (status.getHeader().getMemberId() != member.getID()) {
            throw new IOException(MemberFacts.OTHER_MEMBER);
        }
        long quota =
                status.getDbSizeQuota() != 0 ? status.getDbSizeQuota() : quotaInMetrics(call, url);
        if (!url.startsWith("https:")) {
            return new EtcdFacts(member, status, quota, OptionalLong.empty(), false);
        }
        SSLSession session = call.handshake(url);
        OptionalLong daysLeft =
                Stream.of(session.getPeerCertificates())
                        .map(one -> ((X509Certificate) one).getNotAfter().toInstant())
                        .mapToLong(end -> Expiry.daysLeft(Instant.now(), end))
                        .min();
        return new EtcdFacts(
                member, status, quota, daysLeft, session.getLocalCertificates() != null);
    }

    /** The status of etcd 3.5 has no quota. */
    private static long quotaInMetrics(Invocation call, String url) {
        try {
            return MemberFacts.parseSeries(call.page(url, "/metrics"))
                    .getOrDefault(MemberFacts.QUOTA, 0L);
        } catch (IOException servesOnlyGrpc) {
            return 0;
        }
    }

    boolean hasPlainClientUrl() {
        return member.getClientURLsList().stream().anyMatch(url -> url.startsWith("http:"));
    }

    boolean demandsCertificates() {
        return asksForCertificate && !hasPlainClientUrl();
    }

    boolean hasAlarm(String type) {
        return status.getErrorsList().stream().anyMatch(error -> error.contains(type));
    }
}
