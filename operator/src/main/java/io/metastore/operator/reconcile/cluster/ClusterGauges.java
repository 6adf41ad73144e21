package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.Condition;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.ContinuousStatus;
import io.metastore.operator.api.LastBackup;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.VerifyStatus;
import io.metastore.operator.reconcile.Conditions;
import io.metastore.operator.reconcile.backup.BackupState;
import io.metastore.operator.reconcile.backup.BackupVerifier;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the status of each cluster as gauges. There is no notification for deleted clusters:
 * after a while without an update, their gauges become NaN, and the next update of another cluster
 * removes them.
 */
@ApplicationScoped
public class ClusterGauges {
    private static final String PREFIX = "metastore.operator.cluster.";

    /** Several times the reconciliation interval of a healthy cluster. */
    static final Duration SHOWN_MAX = Duration.ofMinutes(2);

    private final MeterRegistry registry;
    private final Clock clock;
    private final Map<String, MultiGauge> gauges = new TreeMap<>();
    private final Map<Tags, Shown> clusters = new LinkedHashMap<>();

    ClusterGauges(MeterRegistry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
    }

    private record Shown(Instant at, Map<String, Double> values) {}

    void show(MetaStoreCluster cluster, ClusterStatus status) {
        publish(cluster, values(cluster, status));
    }

    /** Without any gauge, the cluster would look deleted, and raise no alert. */
    void showUnobserved(MetaStoreCluster cluster) {
        Map<String, Double> values = new TreeMap<>(Map.of("ready", 0.0));
        addObservationTime(values, cluster.getStatus());
        publish(cluster, values);
    }

    private static void addObservationTime(
            Map<String, Double> values, @Nullable ClusterStatus status) {
        Optional.ofNullable(status)
                .flatMap(
                        known ->
                                Optional.ofNullable(known.observedAt())
                                        .or(() -> unseenSince(known)))
                .ifPresent(time -> values.put("observed.timestamp.seconds", seconds(time)));
    }

    /** For a status that has no time of an observation. */
    private static Optional<String> unseenSince(ClusterStatus status) {
        return Optional.ofNullable(status.conditions()).orElse(List.of()).stream()
                .filter(
                        found ->
                                found.getType().equals("Available")
                                        && found.getStatus().equals("Unknown"))
                .findFirst()
                .map(Condition::getLastTransitionTime);
    }

    private synchronized void publish(MetaStoreCluster cluster, Map<String, Double> values) {
        Tags tags =
                Tags.of(
                        "namespace", cluster.getMetadata().getNamespace(),
                        "cluster", cluster.getMetadata().getName());
        clusters.put(tags, new Shown(clock.instant(), values));
        clusters.values().removeIf(this::isOld);
        clusters.values().stream()
                .flatMap(shown -> shown.values().keySet().stream())
                .distinct()
                .forEach(this::register);
    }

    private boolean isOld(Shown shown) {
        return shown.at().plus(SHOWN_MAX).isBefore(clock.instant());
    }

    private static Map<String, Double> values(MetaStoreCluster cluster, ClusterStatus status) {
        Map<String, Double> values = new TreeMap<>();
        values.put("replicas.wanted", (double) cluster.getSpec().replicasOrDefault());
        values.put("members", status.members() == null ? 0.0 : status.members().size());
        values.put(
                "members.healthy",
                status.readyReplicas() == null ? 0.0 : status.readyReplicas().doubleValue());
        values.put("ready", holds(status, Conditions.READY));
        values.put("progressing", holds(status, Conditions.PROGRESSING));
        values.put("available", holdsIfKnown(status, Conditions.AVAILABLE));
        values.put("degraded", holdsIfKnown(status, Conditions.DEGRADED));
        addObservationTime(values, status);
        Optional.ofNullable(status.lastBackup())
                .map(LastBackup::completedAt)
                .ifPresent(time -> values.put("last.backup.timestamp.seconds", seconds(time)));
        Map.of(
                        "backup.current",
                        BackupState.CONDITION,
                        "backup.verified",
                        BackupVerifier.CONDITION,
                        "ca.current",
                        CaReplacement.CONDITION)
                .forEach(
                        (name, type) ->
                                Conditions.find(status.conditions(), type)
                                        .ifPresent(
                                                unused -> values.put(name, holds(status, type))));
        Optional<VerifyStatus> verification =
                Optional.ofNullable(status.backup()).map(ContinuousStatus::verification);
        verification.ifPresent(
                last ->
                        values.put(
                                "backup.verification.failed", last.failure() == null ? 0.0 : 1.0));
        verification
                .map(VerifyStatus::passedAt)
                .ifPresent(time -> values.put("backup.verified.timestamp.seconds", seconds(time)));
        return values;
    }

    private static double seconds(String time) {
        return (double) Instant.parse(time).getEpochSecond();
    }

    private static double holdsIfKnown(ClusterStatus status, String type) {
        boolean unknown =
                Conditions.find(status.conditions(), type)
                        .filter(condition -> condition.getStatus().equals("Unknown"))
                        .isPresent();
        return unknown ? Double.NaN : holds(status, type);
    }

    private static double holds(ClusterStatus status, String type) {
        return Conditions.find(status.conditions(), type)
                .map(Condition::getStatus)
                .filter("True"::equals)
                .map(yes -> 1.0)
                .orElse(0.0);
    }

    private void register(String name) {
        gauges.computeIfAbsent(name, n -> MultiGauge.builder(PREFIX + n).register(registry))
                .register(
                        clusters.entrySet().stream()
                                .filter(shown -> shown.getValue().values().containsKey(name))
                                .map(
                                        shown ->
                                                Row.of(
                                                        shown.getKey(),
                                                        () -> value(shown.getValue(), name)))
                                .collect(Collectors.toList()),
                        true);
    }

    private double value(Shown shown, String name) {
        return isOld(shown) ? Double.NaN : shown.values().getOrDefault(name, Double.NaN);
    }
}
