package io.metastore.operator.kube;

import io.metastore.operator.certificate.Authority;
import io.metastore.operator.certificate.Issued;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;

/** The controllers of cert-manager, which issue the certificates that the API server keeps. */
final class CertManager implements AutoCloseable {
    /** The directory that {@code src/test/builders/build.sh cert-manager} prints. */
    static final String DIRECTORY = "cert-manager.directory";

    private final KubeLab lab;
    private final Process process;

    private CertManager(KubeLab lab, Process process) {
        this.lab = lab;
        this.process = process;
    }

    static CertManager start(KubeLab lab) throws IOException, InterruptedException {
        Path directory = Path.of(System.getProperty(DIRECTORY));
        lab.kubectl(
                "apply",
                "--server-side",
                "--force-conflicts",
                "-f",
                directory.resolve("crds.yaml").toString());
        Process process =
                new ProcessBuilder(
                                directory.resolve("cert-manager").toString(),
                                "--kubeconfig",
                                "kubeconfig")
                        // The file names the certificates relative to its own directory.
                        .directory(lab.directory().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(lab.directory().resolve("cert-manager.log").toFile())
                        .start();
        return new CertManager(lab, process);
    }

    /** Creates an issuer with an authority of its own. */
    void createIssuer(String name) {
        Issued authority = Authority.create("Company CA", Clock.systemUTC()).own();
        lab.create(
                """
                apiVersion: v1
                kind: Secret
                metadata: {name: %s, namespace: default}
                type: kubernetes.io/tls
                stringData:
                  tls.crt: "%s"
                  tls.key: "%s"
                """
                        .formatted(name, quoted(authority.certificate()), quoted(authority.key())));
        lab.create(
                """
                apiVersion: cert-manager.io/v1
                kind: Issuer
                metadata: {name: %s, namespace: default}
                spec: {ca: {secretName: %s}}
                """
                        .formatted(name, name));
    }

    private static String quoted(String lines) {
        return lines.replace("\n", "\\n");
    }

    /** Renews a certificate before it is due, as cert-manager's own command does. */
    void renew(String certificate) throws IOException, InterruptedException {
        lab.kubectl(
                "patch",
                "certificates.cert-manager.io",
                certificate,
                "--subresource=status",
                "--type=merge",
                "-p",
                "{\"status\":{\"conditions\":[{\"type\":\"Issuing\",\"status\":\"True\","
                        + "\"reason\":\"ManuallyTriggered\",\"message\":\"renewed by a test\"}]}}");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
