package io.metastore.operator.member;

import io.grpc.Status;
import io.metastore.api.MemberTrouble;
import io.metastore.api.TroubleCause;
import io.metastore.api.admin.ErrorReason;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the sentences of the images up to 0.6.0, which have no code or field for these cases.
 * Callers look for the code or field first. Add nothing for a later image. Pure.
 */
public final class ReleasedWords {
    private static final Pattern WITHOUT_DATA =
            Pattern.compile(
                    "member ([0-9a-f]{1,16}) has already been bootstrapped; its data is missing here");
    private static final String HISTORIES_PAGE = "histories.md";
    private static final String STATE_OF_OTHER_LOG =
            "this member stops, because its state ends with entry";
    private static final String RECOVERING = "waits for a majority";
    private static final String TIMER_BLOCKED = "its timer has been blocked for ";
    private static final String WRITES_STUCK = "no majority has stored a write";
    private static final String QUOTA = "quota: ";
    private static final String LIMIT = "limits.";
    private static final String AUTHORITIES = "authorities: ";
    private static final String OTHER_TENANTS = "the other tenants";
    private static final String OF_OTHER_TENANT = " of the tenant ";
    private static final String TENANTS_MAX = "max-tenants";
    private static final Pattern LOCATION_TROUBLE =
            Pattern.compile("damaged:|undecided:|the location ");
    private static final String UNKNOWN_FLAG = "unknown flag";

    private ReleasedWords() {}

    /** The ID of the member whose last output says that its data is missing. */
    public static Optional<Long> memberWithoutData(String output) {
        return WITHOUT_DATA
                .matcher(output)
                .results()
                .findFirst()
                .map(found -> Long.parseUnsignedLong(found.group(1), 16));
    }

    /** The exit code does not tell: 0.6.0 ends with 3 for another lineage and for a full heap. */
    public static boolean hasOtherLineage(String output) {
        return output.contains(HISTORIES_PAGE) || output.contains(STATE_OF_OTHER_LOG);
    }

    /** Whether an agent's /readyz says that its location is damaged, unreadable or undecided. */
    public static boolean hasLocationTrouble(String readiness) {
        return LOCATION_TROUBLE.matcher(readiness).lookingAt();
    }

    /** Whether a command has failed because it does not know this flag. */
    public static boolean lacksFlag(String output, String flag) {
        return output.contains(UNKNOWN_FLAG) && output.contains(flag);
    }

    /** The trouble with its cause, if that is one by which the operator decides. */
    static MemberTrouble trouble(String text) {
        if (text.startsWith(TIMER_BLOCKED)) {
            return new MemberTrouble(TroubleCause.TIMER, text);
        }
        return new MemberTrouble(text.startsWith(WRITES_STUCK) ? TroubleCause.COMMIT : null, text);
    }

    /**
     * Why a call has failed. The refusal of a tenant's setting begins with the name of its field.
     */
    static ErrorReason reason(Status status) {
        String text = String.valueOf(status.getDescription());
        if (text.startsWith(QUOTA) && text.contains(OTHER_TENANTS)) {
            return ErrorReason.QUOTA_DOES_NOT_FIT;
        }
        if (text.startsWith(AUTHORITIES)) {
            return status.getCode() == Status.Code.ALREADY_EXISTS || text.contains(OF_OTHER_TENANT)
                    ? ErrorReason.AUTHORITY_TAKEN
                    : ErrorReason.BAD_AUTHORITY;
        }
        if (text.startsWith(QUOTA) || text.startsWith(LIMIT)) {
            return ErrorReason.BAD_LIMIT;
        }
        if (text.contains(TENANTS_MAX)) {
            return ErrorReason.TOO_MANY_TENANTS;
        }
        return text.contains(RECOVERING)
                ? ErrorReason.MEMBER_RECOVERING
                : ErrorReason.REASON_UNSPECIFIED;
    }
}
