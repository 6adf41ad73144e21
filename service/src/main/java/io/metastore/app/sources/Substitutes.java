package io.metastore.app.sources;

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
    private static final Set<String> CAPPED =
            Set.of(
                    "auth-token-ttl",
                    "compaction-batch-limit",
                    "distributed-tracing-sampling-rate",
                    "max-learners",
                    "max-request-bytes",
                    "max-snapshots",
                    "max-txn-ops",
                    "max-wals",
                    "snapshot-catchup-entries",
                    "snapshot-count");

    private static final Set<String> DEFAULT_FOR_ZERO =
            Set.of(
                    "compaction-batch-limit",
                    "max-concurrent-streams",
                    "max-learners",
                    "self-signed-cert-validity",
                    "snapshot-count");
    private static final Set<String> DEFAULT_FOR_NEGATIVE =
            Set.of(
                    "backend-batch-limit",
                    "compaction-batch-limit",
                    "distributed-tracing-sampling-rate");
    private static final Set<String> DEFAULT_FOR_OTHER_WORDS =
            Set.of("backend-bbolt-freelist-type", "metrics");

    private Substitutes() {}

    /**
     * The value to use for a text that the setting's type has rejected; empty if it stays an error.
     */
    static Optional<String> of(Setting given, String text) {
        Setting setting =
                given.name().startsWith(ExperimentalNames.PREFIX)
                        ? ExperimentalNames.successor(given.name())
                        : given;
        if (setting.type() instanceof ValueType.Whole range) {
            return ValueType.Whole.read(text).flatMap(number -> ofNumber(setting, range, number));
        }
        return DEFAULT_FOR_OTHER_WORDS.contains(setting.name())
                ? Optional.of(setting.defaultText())
                : Optional.empty();
    }

    private static Optional<String> ofNumber(
            Setting setting, ValueType.Whole range, BigInteger number) {
        if (number.signum() > 0) {
            boolean capped = CAPPED.contains(setting.name()) && number.bitLength() <= Long.SIZE;
            return capped ? Optional.of(Long.toString(range.max())) : Optional.empty();
        }
        Set<String> names = number.signum() == 0 ? DEFAULT_FOR_ZERO : DEFAULT_FOR_NEGATIVE;
        return names.contains(setting.name())
                ? Optional.of(setting.defaultText())
                : Optional.empty();
    }
}
