package io.metastore.cli.etcdctl.production;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.cli.command.Client;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.status.EtcdStatus;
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
        long quota = EtcdStatus.quotaBytes(call, url, status);
        if (!url.startsWith("https:")) {
            return new EtcdFacts(member, quota, OptionalLong.empty(), false);
        }
        SSLSession session = call.handshake(url);
        OptionalLong daysLeft =
                Stream.of(session.getPeerCertificates())
                        .map(one -> ((X509Certificate) one).getNotAfter().toInstant())
                        .mapToLong(end -> Expiry.daysLeft(Instant.now(), end))
                        .min();
        return new EtcdFacts(member, quota, daysLeft, session.getLocalCertificates() != null);
    }

    boolean hasPlainClientUrl() {
        return member.getClientURLsList().stream().anyMatch(url -> url.startsWith("http:"));
    }

    boolean demandsCertificates() {
        return asksForCertificate && !hasPlainClientUrl();
    }
}
