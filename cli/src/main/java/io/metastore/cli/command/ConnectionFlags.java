package io.metastore.cli.command;

import io.metastore.cli.flags.Flag;
import java.util.List;

/** The flags for connecting to a cluster. All commands have them. */
final class ConnectionFlags {
    static final List<Flag> ALL =
            List.of(
                    Flag.text(
                            "endpoints",
                            "127.0.0.1:2379",
                            "Client URLs of members, separated by commas."),
                    Flag.text("user", "", "User as name or name:password."),
                    Flag.text("password", "", "Password of --user."),
                    Flag.text("auth-jwt-token", "", "JWT to use instead of --user."),
                    Flag.text("cacert", "", "Authorities to verify the members with."),
                    Flag.text("cert", "", "Certificate to present to members."),
                    Flag.text("key", "", "Private key of --cert."),
                    new Flag(
                            "insecure-transport",
                            ' ',
                            Flag.Kind.BOOL,
                            "true",
                            "Connect without TLS if an endpoint has no scheme."),
                    Flag.bool("insecure-skip-tls-verify", "Use TLS, but do not verify members."),
                    Flag.duration("command-timeout", "5s", "Timeout for a short request."),
                    Flag.duration("dial-timeout", "2s", "Timeout for connecting."),
                    Flag.duration("keepalive-time", "10s", "Ping after this much inactivity."),
                    Flag.duration("keepalive-timeout", "6s", "Timeout for a ping."),
                    Flag.bool("debug", "Accepted for compatibility."),
                    Flag.integer("max-request-bytes", 0, "Accepted for compatibility."),
                    Flag.integer("max-recv-bytes", 0, "Accepted for compatibility."),
                    Flag.text("discovery-srv", "", "Domain whose SRV records name the members.")
                            .or('d'),
                    Flag.text("discovery-srv-name", "", "Service name in these records."),
                    new Flag(
                            "insecure-discovery",
                            ' ',
                            Flag.Kind.BOOL,
                            "true",
                            "Also use records of members without TLS."));

    private ConnectionFlags() {}
}
