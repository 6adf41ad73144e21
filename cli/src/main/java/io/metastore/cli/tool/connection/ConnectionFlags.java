package io.metastore.cli.tool.connection;

import io.metastore.cli.flags.Flag;
import java.util.List;
import java.util.stream.Stream;

/** The flags for connecting to a cluster, with etcdctl's names, defaults and variables. */
public final class ConnectionFlags {
    private static final List<Flag> COMMON =
            withVariables(
                    new Flag(
                            "endpoints",
                            ' ',
                            Flag.Kind.LIST,
                            "127.0.0.1:2379",
                            "Client URLs of members, separated by commas."),
                    Flag.text("tenant", "Act in this tenant, as the root of the tenant default."),
                    Flag.text("user", "User as name or name:password."),
                    Flag.text(
                            "password",
                            "Password of --user. ETCDCTL_PASSWORD keeps it out of the process list."),
                    Flag.text(
                            "cacert",
                            "Verify members with these authorities, not with those of the system."),
                    Flag.text("cert", "Certificate to present to members."),
                    Flag.text("key", "Private key of --cert."),
                    Flag.onByDefault(
                            "insecure-transport",
                            "Connect without TLS if an endpoint has no scheme."),
                    Flag.bool(
                            "insecure-skip-tls-verify",
                            "Use TLS, but do not verify members. Only for tests."),
                    Flag.duration("command-timeout", "5s", "Timeout for a short request."),
                    Flag.duration("dial-timeout", "2s", "Timeout for connecting."),
                    Flag.duration(
                            "keepalive-time",
                            "10s",
                            "Ping after this much inactivity, at least 10s."),
                    Flag.duration("keepalive-timeout", "6s", "Timeout for a ping."));

    static final Flag POOL =
            Flag.text(
                            "pool",
                            "A file with the clusters of a pool, in place of --endpoints. The tenant's cluster is used.")
                    .orFrom("METASTORE_POOL");

    /** For the tools that connect. */
    public static final List<Flag> OF_TOOLS =
            withCommon(
                    List.of(
                            Flag.text(
                                    "password-file",
                                    "A file with the password. It is read each time the command signs in.")));

    /** All commands of etcdctl have these. */
    public static final List<Flag> OF_ETCDCTL =
            withCommon(
                    withVariables(
                            Flag.text("auth-jwt-token", "JWT to use instead of --user."),
                            Flag.bool("debug", "Accepted for compatibility."),
                            Flag.integer("max-request-bytes", 0, "Accepted for compatibility."),
                            Flag.integer("max-recv-bytes", 0, "Accepted for compatibility."),
                            Flag.text("discovery-srv", "Domain whose SRV records name the members.")
                                    .or('d'),
                            Flag.text("discovery-srv-name", "Service name in these records."),
                            Flag.onByDefault(
                                    "insecure-discovery",
                                    "Also use records of members without TLS.")));

    private ConnectionFlags() {}

    private static List<Flag> withVariables(Flag... flags) {
        return Stream.of(flags).map(Flag::ofEtcdctl).toList();
    }

    private static List<Flag> withCommon(List<Flag> more) {
        return Stream.concat(Stream.concat(COMMON.stream(), Stream.of(POOL)), more.stream())
                .toList();
    }
}
