package io.metastore.api;

import io.metastore.api.admin.HistoryInfo;
import java.time.Instant;

/** Describes a history to people, in the same words in logs, errors and commands. */
public final class HistoryText {
    private HistoryText() {}

    /** The ID and the origin. */
    public static String of(HistoryInfo history) {
        return history.getId() == 0
                ? "no history yet"
                : "history %016x, %s".formatted(history.getId(), origin(history));
    }

    /** How and when it began. */
    public static String origin(HistoryInfo history) {
        String when = " at " + Instant.ofEpochSecond(history.getUnixSeconds());
        String source = history.getSource().isEmpty() ? "" : " [" + history.getSource() + "]";
        return switch (history.getCause()) {
            case UPGRADED -> "begun by a release before 0.6.0";
            case FOUNDED -> "founded empty" + when;
            case RESTORED -> "restored%s from a backup%s".formatted(when, source);
            case FORCED -> "begun by --force-new-cluster" + when;
            case PROMOTED -> "begun by the promotion of a standby" + when;
            case UNRECOGNIZED -> "begun" + when;
        };
    }
}
