package io.metastore.log;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.logging.Filter;
import org.jboss.logmanager.Level;

/**
 * Selects the lines to log. MetaStore logs events of the cluster itself, so the lines of libraries
 * about them only appear at level debug. Errors of libraries are always logged, except those that
 * only mean that a member is unreachable.
 */
final class Levels {
    private static final String CONSENSUS = "com.alipay.sofa.jraft";

    /**
     * Categories that log errors and stack traces for each attempt to reach an unreachable member.
     */
    private static final List<String> ABOUT_OTHER_MEMBERS =
            List.of(
                    CONSENSUS + ".rpc.impl.AbstractClientService",
                    CONSENSUS + ".core.Replicator",
                    CONSENSUS + ".core.ReplicatorGroupImpl",
                    CONSENSUS + ".core.ReadOnlyServiceImpl",
                    CONSENSUS + ".util.ThreadId");

    /**
     * A category of the consensus library with both real errors and errors about unreachable
     * members.
     */
    static final String CONSENSUS_NODE = CONSENSUS + ".core.NodeImpl";

    /** Words in errors of that category that occur in every election. */
    private static final List<String> ELECTION_WORDS =
            List.of("replicator", "ConfigurationChangeDone", "waitCaughtUp");

    /** Categories that log a failure of one request or connection, which its client can repeat. */
    private static final List<String> ABOUT_REQUESTS =
            List.of(
                    "io.metastore.grpc.",
                    "io.metastore.http.gateway.",
                    "io.metastore.rest.",
                    "io.metastore.watch.",
                    "io.grpc.",
                    "io.netty.",
                    "io.quarkus.grpc.",
                    "io.quarkus.vertx.",
                    "io.smallrye.",
                    "io.vertx.",
                    "org.jboss.resteasy.");

    private Levels() {}

    /**
     * Lets the warnings and errors about requests through only when it is their category's turn.
     *
     * @param turns creates what decides this for one category
     */
    static Filter pacingRequests(Supplier<BooleanSupplier> turns) {
        Map<String, BooleanSupplier> categories = new ConcurrentHashMap<>();
        return line -> {
            String category = String.valueOf(line.getLoggerName());
            return line.getLevel().intValue() < Level.WARN.intValue()
                    || ABOUT_REQUESTS.stream().noneMatch(category::startsWith)
                    || categories.computeIfAbsent(category, first -> turns.get()).getAsBoolean();
        };
    }

    /** Whether a message of {@link #CONSENSUS_NODE} at level error is a real error. */
    static boolean isError(String message) {
        return ELECTION_WORDS.stream().noneMatch(message::contains);
    }

    /**
     * Returns the level of each category for one of etcd's levels. The empty name stands for all
     * other categories.
     */
    static Map<String, java.util.logging.Level> of(String level) {
        java.util.logging.Level wanted = level(level);
        boolean debug = wanted.equals(Level.DEBUG);
        Map<String, java.util.logging.Level> levels = new LinkedHashMap<>();
        levels.put("", debug ? Level.INFO : wanted);
        levels.put("io.metastore", wanted);
        levels.put("io.quarkus", debug ? Level.INFO : higher(wanted, Level.WARN));
        levels.put(CONSENSUS, debug ? Level.INFO : higher(wanted, Level.ERROR));
        for (String category : ABOUT_OTHER_MEMBERS) {
            levels.put(category, debug ? Level.INFO : java.util.logging.Level.OFF);
        }
        // Netty logs each extension that it loads.
        levels.put("io.netty.bootstrap", higher(wanted, Level.WARN));
        // A client that continues to send after an error would cause a line for each frame.
        levels.put("io.netty.handler.codec.http2", higher(wanted, Level.WARN));
        // The HTTP server logs this error when a client disconnects before its next pipelined
        // request starts. It is harmless, and any client could fill the log with it.
        levels.put("io.netty.channel.AbstractChannelHandlerContext", higher(wanted, Level.ERROR));
        // The same is true for its errors about clients that violate HTTP/2.
        levels.put("io.vertx.core.net.impl.ConnectionBase", java.util.logging.Level.OFF);
        // These would log each attempt to reach the collector of traces.
        levels.put("io.opentelemetry", java.util.logging.Level.OFF);
        levels.put(
                "io.grpc.internal.ManagedChannelImpl",
                debug ? Level.INFO : java.util.logging.Level.OFF);
        return levels;
    }

    private static java.util.logging.Level level(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "debug" -> Level.DEBUG;
            case "info" -> Level.INFO;
            case "warn" -> Level.WARN;
            case "error" -> Level.ERROR;
            default -> Level.FATAL;
        };
    }

    private static java.util.logging.Level higher(
            java.util.logging.Level one, java.util.logging.Level other) {
        return one.intValue() > other.intValue() ? one : other;
    }
}
