package io.metastore.cli.archive;

import io.metastore.cli.tool.FreePorts;
import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The settings of a member in the training run, and of its clients. It serves with and without TLS,
 * so that the class archive is for both.
 *
 * @param directory for its data and certificates
 * @param plainPort for clients without TLS
 * @param tlsPort for clients with TLS
 * @param peerPort for the other member, with TLS
 * @param recorded whether the archive is made from this one
 */
record TrainingMember(Path directory, int plainPort, int tlsPort, int peerPort, boolean recorded) {

    private static final Duration VALIDITY = Duration.ofDays(1);
    private static final Pattern SETTING =
            Pattern.compile(
                    "(METASTORE|ETCD|ETCDCTL)_.*|_?(JAVA_TOOL|JDK_JAVA|JAVA)_OPTIONS|NOTIFY_SOCKET");

    /** The recorded member and its partner, on free local ports. */
    static List<TrainingMember> pairIn(Path directory) throws IOException {
        int[] ports = FreePorts.find(6);
        return List.of(
                new TrainingMember(directory, ports[0], ports[1], ports[2], true),
                new TrainingMember(directory, ports[3], ports[4], ports[5], false));
    }

    /** Issues its certificate. */
    void issueCertificate() throws IOException {
        var authority = CertificateAuthority.create("training", VALIDITY, Clock.systemUTC());
        List<String> hosts = List.of("127.0.0.1");
        Identity identity =
                authority.issue(new CertificateProfile("member", hosts, true, VALIDITY));
        Files.createDirectory(certificates());
        PemFiles.write(Path.of(file("ca.crt")), authority.identity().chain());
        var files = new KeyFiles(Path.of(file("member.crt")), Path.of(file("member.key")));
        PemFiles.write(files, identity, false);
    }

    private Path certificates() {
        return directory.resolve("certificates");
    }

    String file(String name) {
        return certificates().resolve(name).toString();
    }

    String plainUrl() {
        return "http://127.0.0.1:" + plainPort;
    }

    private String tlsUrl() {
        return "https://127.0.0.1:" + tlsPort;
    }

    /** What it and its clients print. */
    Path log() {
        return directory.resolve("log");
    }

    /** Settings for other members and programs do not affect the command. */
    ProcessBuilder builder(List<String> command) {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(SETTING.asMatchPredicate());
        return builder.redirectOutput(Redirect.appendTo(log().toFile()));
    }

    String name() {
        return recorded ? "recorded" : "partner";
    }

    private String peerUrl() {
        return "https://127.0.0.1:" + peerPort;
    }

    /** The command that starts it. */
    List<String> command(TrainingMember other) {
        List<String> command = new ArrayList<>(List.of("server"));
        command.add("--data-dir=" + directory.resolve(name()));
        command.add("--name=" + name());

        // An overloaded machine must not cause an election.
        command.add("--election-timeout=20000");
        command.add("--listen-client-urls=" + plainUrl() + "," + tlsUrl());
        command.add("--advertise-client-urls=" + plainUrl());
        command.add("--listen-peer-urls=" + peerUrl());
        command.add("--initial-advertise-peer-urls=" + peerUrl());
        command.add(
                "--initial-cluster=%s=%s,%s=%s"
                        .formatted(name(), peerUrl(), other.name(), other.peerUrl()));
        for (String kind : List.of("", "peer-")) {
            command.add("--" + kind + "cert-file=" + file("member.crt"));
            command.add("--" + kind + "key-file=" + file("member.key"));
            command.add("--" + kind + "trusted-ca-file=" + file("ca.crt"));
            command.add("--" + kind + "client-cert-auth");
        }
        return command;
    }

    /** The flags of a client without TLS. The timeouts are for overloaded machines. */
    List<String> plainClient() {
        return List.of("--endpoints=" + plainUrl(), "--dial-timeout=2m", "--command-timeout=2m");
    }

    /** The flags of a client with TLS. */
    List<String> tlsClient() {
        return List.of(
                "--endpoints=" + tlsUrl(),
                "--cacert=" + file("ca.crt"),
                "--cert=" + file("member.crt"),
                "--key=" + file("member.key"),
                "--dial-timeout=2m",
                "--command-timeout=2m");
    }
}
