package io.metastore.cli.command;

import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.CommandFailure;
import java.util.List;

/** The rules for TLS that only apply under the name etcdctl. */
public final class EtcdctlTls {
    /** No user can give this flag. It stays in the copies of the arguments for single members. */
    private static final String MARK = "tls like etcdctl";

    private EtcdctlTls() {}

    /**
     * The same arguments, for connections that follow these rules.
     *
     * @throws CommandFailure if the name of a file is empty, which would turn TLS off unnoticed
     */
    public static Arguments of(Arguments arguments) {
        for (String file : List.of("cert", "key", "cacert")) {
            if (arguments.isGiven(file) && arguments.text(file).isEmpty()) {
                throw CommandFailure.arguments(
                        "empty string is passed to --%s option".formatted(file));
            }
        }
        return arguments.with(MARK, "true");
    }

    static boolean appliesTo(Arguments arguments) {
        return arguments.isGiven(MARK);
    }
}
