package io.metastore.cli.etcdctl.production;

import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.command.Remedy;
import io.metastore.cli.command.RpcErrors;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.text.ExplainedFailure;
import io.metastore.text.Reasons;
import io.metastore.tls.Expiry;
import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.UnusableCertificateException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Asks a cluster for what the rules need. Whatever it cannot read is a finding too. */
public final class Inspection {
    private final Invocation call;
    private final Findings findings;
    private final ClusterRules rules;

    private Inspection(Invocation call, Findings findings) {
        this.call = call;
        this.findings = findings;
        this.rules = new ClusterRules(findings);
    }

    public static Findings of(Invocation call, List<Safeguard> skipped) {
        var findings = new Findings(skipped);
        new Inspection(call, findings).run();
        return findings;
    }

    private void run() {
        if (!List.of("", "default").contains(call.arguments().text("tenant"))) {
            findings.addUnchecked(
                    "cluster", "a tenant sees only a part of it", "Leave out --tenant.");
            return;
        }
        try {
            List<Member> members = call.members(false);
            rules.checkMembers(members, readAll(members));
            checkClientCertificate();
            var auth = call.client().stub(AuthGrpc::newBlockingStub);
            rules.checkAuthentication(
                    auth.authStatus(AuthStatusRequest.getDefaultInstance()).getEnabled());
        } catch (StatusRuntimeException e) {
            failed(RpcErrors.message(e), e);
        } catch (CommandFailure | ExplainedFailure e) {
            failed(String.valueOf(e.getMessage()), e);
        }
    }

    private void failed(String reason, RuntimeException failure) {
        String remedy =
                Remedy.of(failure, call.arguments())
                        .orElse("Check --endpoints, and use a user with the role root.");
        findings.addUnchecked("cluster", reason, remedy);
    }

    private List<MemberFacts> readAll(List<Member> members) {
        List<MemberFacts> read = new ArrayList<>();
        for (Member member : members) {
            try {
                read.add(read(member));
            } catch (IOException e) {
                String name =
                        member.getName().isEmpty()
                                ? Long.toHexString(member.getID())
                                : member.getName();
                findings.addUnchecked(
                        name,
                        Reasons.of(e),
                        "The member must run this version of MetaStore, and your user needs the role root.");
            }
        }
        return read;
    }

    /** Whoever uses TLS does not want the password to go to a URL without it. */
    private MemberFacts read(Member member) throws IOException {
        String scheme = usesTls() ? "https" : "http";
        var failure = new IOException("it advertises no client URL with " + scheme);
        for (String url : member.getClientURLsList()) {
            if (url.startsWith(scheme)) {
                try {
                    return MemberFacts.parse(
                            member, call.page(url, "/api/v1/settings"), call.page(url, "/metrics"));
                } catch (IOException e) {
                    failure = e;
                }
            }
        }
        throw failure;
    }

    private boolean usesTls() {
        return call.endpoints().stream().allMatch(endpoint -> endpoint.startsWith("https:"));
    }

    private void checkClientCertificate() {
        String file = call.arguments().text("cert");
        if (file.isEmpty() || !usesTls()) {
            return;
        }
        try {
            var own =
                    Identity.read(
                            new KeyFiles(Path.of(file), Path.of(call.arguments().text("key"))));
            rules.checkClientCertificate(file, Expiry.daysLeft(Instant.now(), own.expiry()));
        } catch (UnusableCertificateException e) {
            findings.addUnchecked(
                    file,
                    String.valueOf(e.getMessage()),
                    "Give regular files to --cert and --key.");
        }
    }
}
