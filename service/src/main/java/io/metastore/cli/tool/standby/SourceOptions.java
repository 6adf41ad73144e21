package io.metastore.cli.tool.standby;

import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.connection.ConnectionOptions;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** Options for connecting to the cluster that the data comes from. */
final class SourceOptions {
    @Option(
            names = "--from",
            split = ",",
            paramLabel = "<url>",
            required = true,
            description =
                    "Client URLs of the source, MetaStore or etcd, separated by commas; or a context.")
    private List<Endpoint> endpoints = List.of();

    @Option(
            names = "--from-cacert",
            paramLabel = "<file>",
            description = "Like --cacert, for the source.")
    private String authorities = "";

    @Option(
            names = "--from-cert",
            paramLabel = "<file>",
            description = "Like --cert, for the source.")
    private String certificate = "";

    @Option(
            names = "--from-key",
            paramLabel = "<file>",
            description = "Private key of --from-cert.")
    private String key = "";

    @Option(
            names = "--from-insecure-skip-tls-verify",
            description = "Use TLS, but do not verify the source. Only for tests.")
    private boolean anyServer;

    @Option(
            names = "--from-user",
            paramLabel = "<name>[:<password>]",
            description =
                    "User of the source, with the role root. Also used at a target that rejects --user.")
    private String user = "";

    @Option(
            names = "--from-password",
            paramLabel = "<password>",
            description =
                    "Password of --from-user. METASTORE_FROM_PASSWORD keeps it out of the process list.")
    private String password = "";

    @Option(
            names = "--from-password-file",
            paramLabel = "<file>",
            description =
                    "Like --password-file, for the source. Also METASTORE_FROM_PASSWORD_FILE.")
    private String passwordFile = "";

    @Option(
            names = "--to",
            split = ",",
            paramLabel = "<url>",
            description = "Client URLs of the other cluster, in place of --endpoints.")
    private List<Endpoint> others = List.of();

    /** The options of the other cluster. */
    ConnectionOptions target(ConnectionOptions given) {
        return others.isEmpty() ? given : given.at(others);
    }

    /** The options of the source, with the timeouts of the target. */
    ConnectionOptions with(ConnectionOptions target) {
        if (endpoints.isEmpty()) {
            throw new ToolUsageException("--from is empty; name at least one member");
        }
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new ToolUsageException("--from-cert and --from-key must be used together");
        }
        if (!user.isEmpty()
                && password.isEmpty()
                && passwordFile.isEmpty()
                && !user.contains(":")) {
            throw new ToolUsageException(
                    "--from-user needs a password; set METASTORE_FROM_PASSWORD, or use --from-password-file");
        }
        Map<String, String> flags =
                Map.of(
                        "cacert",
                        authorities,
                        "cert",
                        certificate,
                        "key",
                        key,
                        "insecure-skip-tls-verify",
                        String.valueOf(anyServer),
                        "insecure-transport",
                        "true",
                        "user",
                        user,
                        "password",
                        password,
                        "password-file",
                        passwordFile);
        return target.forOther(endpoints, name -> flags.getOrDefault(name, ""));
    }
}
