package io.metastore.operator.reconcile;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A condition without its times.
 *
 * @param status True, False or Unknown
 * @param warning whether the user should act, and gets an event for each new reason
 */
public record Finding(String type, String status, String reason, String message, boolean warning) {
    public static Finding holds(String type, String reason, String message) {
        return new Finding(type, "True", reason, message, false);
    }

    /** It does not hold, and nobody has to act. */
    public static Finding lacks(String type, String reason, String message) {
        return new Finding(type, "False", reason, message, false);
    }

    public static Finding fails(String type, String reason, String message) {
        return new Finding(type, "False", reason, message, true);
    }

    public static Finding unknown(String type, String reason, String message) {
        return new Finding(type, "Unknown", reason, message, false);
    }

    public static Finding unchanged(Condition last) {
        return new Finding(
                last.getType(), last.getStatus(), last.getReason(), last.getMessage(), false);
    }

    /** Whether it is a warning that these conditions do not have yet. */
    public boolean isNewWarning(@Nullable List<Condition> before) {
        return warning
                && Conditions.find(before, type)
                        .filter(condition -> reason.equals(condition.getReason()))
                        .isEmpty();
    }
}
