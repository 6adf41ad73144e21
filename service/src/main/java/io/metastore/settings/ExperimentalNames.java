package io.metastore.settings;

import static io.metastore.settings.HistoryFlags.COMPACTION_BATCH_LIMIT;
import static io.metastore.settings.HistoryFlags.COMPACTION_SLEEP_INTERVAL;
import static io.metastore.settings.HistoryFlags.COMPACT_HASH_CHECK_TIME;
import static io.metastore.settings.HistoryFlags.CORRUPT_CHECK_TIME;
import static io.metastore.settings.HistoryFlags.WARNING_APPLY_DURATION;
import static io.metastore.settings.HistoryFlags.WARNING_UNARY_REQUEST_DURATION;
import static io.metastore.settings.HistoryFlags.WATCH_PROGRESS_NOTIFY_INTERVAL;
import static io.metastore.settings.LoggingFlags.DISTRIBUTED_TRACING_ADDRESS;
import static io.metastore.settings.LoggingFlags.DISTRIBUTED_TRACING_INSTANCE_ID;
import static io.metastore.settings.LoggingFlags.DISTRIBUTED_TRACING_SAMPLING_RATE;
import static io.metastore.settings.LoggingFlags.DISTRIBUTED_TRACING_SERVICE_NAME;
import static io.metastore.settings.LoggingFlags.ENABLE_DISTRIBUTED_TRACING;
import static io.metastore.settings.MemberFlags.SNAPSHOT_CATCHUP_ENTRIES;
import static io.metastore.settings.SecurityFlags.PEER_SKIP_CLIENT_SAN_VERIFICATION;
import static io.metastore.settings.TuningFlags.BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES;
import static io.metastore.settings.TuningFlags.DOWNGRADE_CHECK_TIME;
import static io.metastore.settings.TuningFlags.FEATURE_GATES;
import static io.metastore.settings.TuningFlags.MEMORY_MLOCK;

import java.util.ArrayList;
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

    /** As etcd's configuration file spells snapshot-catchup-entries. */
    private static final String CATCH_UP = "snapshot-catch-up-entries";

    private static final List<Setting<?>> RENAMED =
            List.of(
                    BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES,
                    COMPACT_HASH_CHECK_TIME,
                    COMPACTION_BATCH_LIMIT,
                    COMPACTION_SLEEP_INTERVAL,
                    CORRUPT_CHECK_TIME,
                    DISTRIBUTED_TRACING_ADDRESS,
                    DISTRIBUTED_TRACING_INSTANCE_ID,
                    DISTRIBUTED_TRACING_SAMPLING_RATE,
                    DISTRIBUTED_TRACING_SERVICE_NAME,
                    DOWNGRADE_CHECK_TIME,
                    ENABLE_DISTRIBUTED_TRACING,
                    MEMORY_MLOCK,
                    PEER_SKIP_CLIENT_SAN_VERIFICATION,
                    SNAPSHOT_CATCHUP_ENTRIES,
                    WARNING_APPLY_DURATION,
                    WARNING_UNARY_REQUEST_DURATION,
                    WATCH_PROGRESS_NOTIFY_INTERVAL);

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
    static Stream<Setting<?>> settings() {
        List<String> names = new ArrayList<>(GATES.keySet());
        names.add(CATCH_UP);
        for (Setting<?> renamed : RENAMED) {
            names.add(renamed.name());
        }
        return names.stream().map(name -> setting(PREFIX + name));
    }

    private static Setting<?> setting(String name) {
        Setting<?> successor = successor(name);
        ValueType type = gate(name).isPresent() ? new ValueType.Flag() : successor.type();
        if (type instanceof ValueType.Whole whole) {
            // Zero stands for the default.
            type = new ValueType.Whole(0, whole.max());
        }
        return successor.alias(name, type);
    }

    /** The setting that replaces one of these names. */
    public static Setting<?> successor(String name) {
        if (gate(name).isPresent()) {
            return FEATURE_GATES;
        }
        String plain = name.substring(PREFIX.length());
        if (plain.equals(CATCH_UP)) {
            return SNAPSHOT_CATCHUP_ENTRIES;
        }
        for (Setting<?> renamed : RENAMED) {
            if (renamed.name().equals(plain)) {
                return renamed;
            }
        }
        throw new IllegalStateException("no experimental setting " + name);
    }

    /** The feature gate that one of these names sets. */
    public static Optional<String> gate(String name) {
        return Optional.ofNullable(GATES.get(name.substring(PREFIX.length())));
    }
}
