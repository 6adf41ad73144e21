package io.metastore.app.sources;

import static io.metastore.settings.AuthFlags.AUTH_TOKEN_TTL;
import static io.metastore.settings.ClusterFlags.MAX_LEARNERS;
import static io.metastore.settings.HistoryFlags.COMPACTION_BATCH_LIMIT;
import static io.metastore.settings.HttpFlags.METRICS;
import static io.metastore.settings.LimitFlags.MAX_CONCURRENT_STREAMS;
import static io.metastore.settings.LimitFlags.MAX_REQUEST_BYTES;
import static io.metastore.settings.LimitFlags.MAX_TXN_OPS;
import static io.metastore.settings.LoggingFlags.DISTRIBUTED_TRACING_SAMPLING_RATE;
import static io.metastore.settings.MemberFlags.SNAPSHOT_CATCHUP_ENTRIES;
import static io.metastore.settings.MemberFlags.SNAPSHOT_COUNT;
import static io.metastore.settings.SecurityFlags.SELF_SIGNED_CERT_VALIDITY;
import static io.metastore.settings.TuningFlags.BACKEND_BATCH_LIMIT;
import static io.metastore.settings.TuningFlags.BACKEND_BBOLT_FREELIST_TYPE;
import static io.metastore.settings.TuningFlags.MAX_SNAPSHOTS;
import static io.metastore.settings.TuningFlags.MAX_WALS;

import io.metastore.settings.ExperimentalNames;
import io.metastore.settings.Setting;
import io.metastore.settings.ValueType;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces values that etcd starts with and MetaStore cannot use, so that a command line of etcd
 * starts a member too. {@code EtcdVerdictsTest} shows which values those are.
 */
final class Substitutes {
    /** A number above the range becomes the largest one. */
    private static final Set<Setting<?>> CAPPED =
            Set.of(
                    AUTH_TOKEN_TTL,
                    COMPACTION_BATCH_LIMIT,
                    DISTRIBUTED_TRACING_SAMPLING_RATE,
                    MAX_LEARNERS,
                    MAX_REQUEST_BYTES,
                    MAX_SNAPSHOTS,
                    MAX_TXN_OPS,
                    MAX_WALS,
                    SNAPSHOT_CATCHUP_ENTRIES,
                    SNAPSHOT_COUNT);

    private static final Set<Setting<?>> DEFAULT_FOR_ZERO =
            Set.of(
                    COMPACTION_BATCH_LIMIT,
                    MAX_CONCURRENT_STREAMS,
                    MAX_LEARNERS,
                    SELF_SIGNED_CERT_VALIDITY,
                    SNAPSHOT_COUNT);
    private static final Set<Setting<?>> DEFAULT_FOR_NEGATIVE =
            Set.of(BACKEND_BATCH_LIMIT, COMPACTION_BATCH_LIMIT, DISTRIBUTED_TRACING_SAMPLING_RATE);
    private static final Set<Setting<?>> DEFAULT_FOR_OTHER_WORDS =
            Set.of(BACKEND_BBOLT_FREELIST_TYPE, METRICS);

    private Substitutes() {}

    /**
     * The value to use for a text that the setting's type has rejected; empty if it stays an error.
     */
    static Optional<String> of(Setting<?> given, String text) {
        Setting<?> setting =
                given.name().startsWith(ExperimentalNames.PREFIX)
                        ? ExperimentalNames.successor(given.name())
                        : given;
        if (setting.type() instanceof ValueType.Whole range) {
            return ValueType.Whole.read(text).flatMap(number -> ofNumber(setting, range, number));
        }
        return DEFAULT_FOR_OTHER_WORDS.contains(setting)
                ? Optional.of(setting.defaultText())
                : Optional.empty();
    }

    private static Optional<String> ofNumber(
            Setting<?> setting, ValueType.Whole range, BigInteger number) {
        if (number.signum() > 0) {
            boolean capped = CAPPED.contains(setting) && number.bitLength() <= Long.SIZE;
            return capped ? Optional.of(Long.toString(range.max())) : Optional.empty();
        }
        Set<Setting<?>> defaulted = number.signum() == 0 ? DEFAULT_FOR_ZERO : DEFAULT_FOR_NEGATIVE;
        return defaulted.contains(setting) ? Optional.of(setting.defaultText()) : Optional.empty();
    }
}
