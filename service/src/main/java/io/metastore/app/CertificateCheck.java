package io.metastore.app;

import io.metastore.http.health.CheckResult;
import io.metastore.http.health.NodeCheck;
import io.metastore.tls.member.Certificates;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Shows problems with certificates among the checks of {@code /readyz}. Never fails: requests to
 * another member would not help, and would only reduce the number of members that serve.
 *
 * @param use whom the connections are with
 */
record CertificateCheck(String use, Certificates certificates) implements NodeCheck {
    /** One check for each kind of connections that uses TLS. */
    static List<NodeCheck> of(MemberCertificates certificates) {
        return certificates.byUse().entrySet().stream()
                .<NodeCheck>map(entry -> new CertificateCheck(entry.getKey(), entry.getValue()))
                .toList();
    }

    @Override
    public String name() {
        return "certificate_for_" + use;
    }

    @Override
    public CompletionStage<CheckResult> run() {
        return CompletableFuture.completedFuture(
                CheckResult.passed(certificates.state().problem()));
    }
}
