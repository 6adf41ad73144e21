package io.metastore.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names that settings had in etcd 3.5 and 3.6, and that units and kubeadm's pods still contain.
 * Each stands for the setting without the prefix, or for a feature gate.
 */
public final class ExperimentalNames {
    public static final String PREFIX = "experimental-";

    private static final List<String> RENAMED =
            List.of(
                    "bootstrap-defrag-threshold-megabytes",
                    "compact-hash-check-time",
                    "compaction-batch-limit",
                    "compaction-sleep-interval",
                    "corrupt-check-time",
                    "distributed-tracing-address",
                    "distributed-tracing-instance-id",
                    "distributed-tracing-sampling-rate",
                    "distributed-tracing-service-name",
                    "downgrade-check-time",
                    "enable-distributed-tracing",
                    "memory-mlock",
                    "peer-skip-client-san-verification",
                    "snapshot-catchup-entries",
                    // As etcd's configuration file spells it.
                    "snapshot-catch-up-entries",
                    "warning-apply-duration",
                    "warning-unary-request-duration",
                    "watch-progress-notify-interval");

    private static final Map<String, String> GATES =
            Map.of(
                    "compact-hash-check-enabled", "CompactHashCheck",
                    "enable-lease-checkpoint", "LeaseCheckpoint",
                    "enable-lease-checkpoint-persist", "LeaseCheckpointPersist",
                    "initial-corrupt-check", "InitialCorruptCheck",
                    "stop-grpc-service-on-defrag", "StopGRPCServiceOnDefrag",
                    "txn-mode-write-with-shared-buffer", "TxnModeWriteWithSharedBuffer");

    private ExperimentalNames() {}

    /** A setting for each name. None of them reaches {@link NodeConfigMapping}. */
    static Stream<Setting> settings() {
        return Stream.concat(RENAMED.stream(), GATES.keySet().stream())
                .map(name -> setting(PREFIX + name));
    }

    private static Setting setting(String name) {
        Setting successor = successor(name);
        ValueType type = gate(name).isPresent() ? new ValueType.Flag() : successor.type();
        if (type instanceof ValueType.Whole whole) {
            // Zero stands for the default.
            type = new ValueType.Whole(0, whole.max());
        }
        return new Setting(
                name, successor.topic(), type, "", successor.status(), successor.meaning());
    }

    /** The setting that replaces one of these names. */
    public static Setting successor(String name) {
        return SettingsTable.named(
                gate(name).isPresent()
                        ? "feature-gates"
                        : name.substring(PREFIX.length()).replace("catch-up", "catchup"));
    }

    /** The feature gate that one of these names sets. */
    public static Optional<String> gate(String name) {
        return Optional.ofNullable(GATES.get(name.substring(PREFIX.length())));
    }
}
