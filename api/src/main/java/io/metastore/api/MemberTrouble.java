package io.metastore.api;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What keeps a member from doing its work. etcd's status has only texts for errors, so the cause is
 * a field at the end of one, as in {@code not ready: its disk is slow (cause=disk)}.
 *
 * @param cause for programs; null if the member names none that this version knows
 * @param text for people
 */
public record MemberTrouble(@Nullable TroubleCause cause, String text) {
    /** Reads an entry in the errors of a status; empty for another kind, such as an alarm. */
    public static Optional<MemberTrouble> parse(String entry) {
        if (!entry.startsWith(OwnErrors.NOT_READY)) {
            return Optional.empty();
        }
        String rest = entry.substring(OwnErrors.NOT_READY.length());
        for (TroubleCause known : TroubleCause.values()) {
            String field = field(known);
            if (rest.endsWith(field)) {
                return Optional.of(
                        new MemberTrouble(
                                known, rest.substring(0, rest.length() - field.length())));
            }
        }
        return Optional.of(new MemberTrouble(null, rest));
    }

    /** The entry in the errors of a status. */
    public String entry() {
        return OwnErrors.NOT_READY + text + (cause == null ? "" : field(cause));
    }

    private static String field(TroubleCause cause) {
        return " (cause=" + cause.label() + ")";
    }
}
