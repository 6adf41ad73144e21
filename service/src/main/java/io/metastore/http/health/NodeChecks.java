package io.metastore.http.health;

import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The checks for liveness and readiness. */
public final class NodeChecks {
    private final List<NodeCheck> livez;
    private final List<NodeCheck> readyz;
    private final NodeProbe probe;

    /**
     * @param further checks for readiness in addition to those of etcd
     */
    public NodeChecks(NodeProbe probe, List<NodeCheck> further) {
        // A restart does not help a member that waits for the others.
        livez = List.of(reading("serializable_read", probe::serializableRead));
        List<NodeCheck> ofEtcd =
                List.of(
                        testing(
                                "data_corruption",
                                () -> !probe.alarms().contains("CORRUPT"),
                                "alarm activated: CORRUPT"),
                        reading(
                                "serializable_read",
                                () -> probe.serving().thenCompose(ok -> probe.serializableRead())),
                        reading("linearizable_read", probe::linearizableRead),
                        testing(
                                "non_learner",
                                () -> !probe.isRestrictedLearner(),
                                "member is a learner"));
        // Quiet, so that a healthy member lists the same checks as etcd.
        var own =
                List.of(
                        NodeCheck.immediate("progress", true, probe::progress),
                        NodeCheck.immediate("tenants", true, probe::tenants));
        readyz = Stream.of(ofEtcd, own, further).flatMap(List::stream).toList();
        this.probe = probe;
    }

    /** If one of these fails, the member should be restarted. */
    public List<NodeCheck> livez() {
        return livez;
    }

    /** If one of these fails, the member should not receive requests. */
    public List<NodeCheck> readyz() {
        return readyz;
    }

    /** Fails in a standby, which is ready all the same. For load balancers. */
    public NodeCheck primary(@Nullable String tenant) {
        return reading("primary", () -> probe.primary(tenant));
    }

    private static NodeCheck reading(String name, Supplier<CompletionStage<Void>> read) {
        BiFunction<Object, Throwable, CheckResult> judge =
                (done, failure) ->
                        failure == null
                                ? CheckResult.passed()
                                : CheckResult.failed(reason(failure));
        return new NodeCheck(name, false, () -> read.get().handle(judge));
    }

    private static NodeCheck testing(String name, BooleanSupplier test, String reason) {
        return NodeCheck.immediate(
                name,
                false,
                () -> test.getAsBoolean() ? CheckResult.passed() : CheckResult.failed(reason));
    }

    /** The message of a failure. */
    static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }
}
