package io.metastore.app.config;

import io.metastore.settings.SettingException;
import io.metastore.text.NearestName;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The value of {@code feature-gates}. All gates of etcd are accepted; those that have an effect are
 * read with {@link #isOn}.
 */
public final class FeatureGates {
    /** Sets every gate of the alpha stage that is not named itself. */
    private static final String ALL_ALPHA = "AllAlpha";

    private static final List<String> KNOWN =
            List.of(
                    ALL_ALPHA,
                    "AllBeta",
                    "StopGRPCServiceOnDefrag",
                    "InitialCorruptCheck",
                    "CompactHashCheck",
                    "TxnModeWriteWithSharedBuffer",
                    "LeaseCheckpoint",
                    "LeaseCheckpointPersist",
                    "SetMemberLocalAddr",
                    "FastLeaseKeepAlive",
                    "PriorityRequest");

    private static final Set<String> TRUE = Set.of("true", "t", "1");
    private static final Set<String> FALSE = Set.of("false", "f", "0");

    private final Map<String, Boolean> given;

    private FeatureGates(Map<String, Boolean> given) {
        this.given = Map.copyOf(given);
    }

    /**
     * Reads {@code Name=true,Other=false}. If a gate appears twice, the last value counts.
     *
     * @param origin source of the text, as shown to the user
     * @throws SettingException for an unknown gate or a value that is neither true nor false
     */
    public static FeatureGates parse(String text, String origin) {
        Map<String, Boolean> given = new HashMap<>();
        for (String gate : text.split(",", -1)) {
            if (!gate.isBlank()) {
                String[] parts = gate.trim().split("\\s*=\\s*", 2);
                checkName(parts[0], origin);
                String value = parts.length < 2 ? "" : parts[1].toLowerCase(Locale.ROOT);
                if (!TRUE.contains(value) && !FALSE.contains(value)) {
                    throw new SettingException(
                            "feature-gates: %s (from %s) must be %s=true or %s=false"
                                    .formatted(gate.trim(), origin, parts[0], parts[0]));
                }
                given.put(parts[0], TRUE.contains(value));
            }
        }
        return new FeatureGates(given);
    }

    private static void checkName(String name, String origin) {
        if (!KNOWN.contains(name)) {
            String nearest = NearestName.hint(name, KNOWN, "");
            throw new SettingException(
                    "feature-gates: unrecognized feature gate %s (from %s)%s"
                            .formatted(name, origin, nearest));
        }
    }

    /** Whether the text names a gate. */
    public boolean contains(String name) {
        return given.containsKey(name);
    }

    /** Whether a gate of the alpha stage is on. */
    boolean isOn(String name, boolean byDefault) {
        return given.getOrDefault(name, given.getOrDefault(ALL_ALPHA, byDefault));
    }
}
