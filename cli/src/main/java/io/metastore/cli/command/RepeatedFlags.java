package io.metastore.cli.command;

import io.metastore.cli.flags.Arguments;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.text.ShellWord;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a printed command needs to act on the same cluster, tenant and backup as the one that prints
 * it.
 */
public final class RepeatedFlags {

    private static final Set<String> OF_CONNECTION =
            Set.of(
                    "pool",
                    "endpoints",
                    "discovery-srv",
                    "discovery-srv-name",
                    "tenant",
                    "cacert",
                    "cert",
                    "key",
                    "insecure-transport",
                    "insecure-skip-tls-verify");

    private RepeatedFlags() {}

    /** Each has a space before it. A password is left out, and is asked for again. */
    public static String of(Invocation call) {
        return ofConnection(call) + BackupFlags.toRepeat(call.arguments());
    }

    /** Without the backup, for revisions that the cluster has only just made. */
    public static String ofConnection(Invocation call) {
        Arguments given = call.arguments();
        String connection =
                OF_CONNECTION.stream()
                        .sorted()
                        .filter(given::isGiven)
                        .map(
                                name ->
                                        " --"
                                                + name
                                                + "="
                                                + ShellWord.quote(
                                                        String.join(",", given.texts(name))))
                        .collect(Collectors.joining());
        String user =
                given.isGiven("user")
                        ? " --user="
                                + ShellWord.quote(given.text("user").replaceFirst("(?s):.*", ""))
                        : "";
        return connection + user;
    }
}
