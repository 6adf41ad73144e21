package io.metastore.rest.problem;

import io.metastore.api.EtcdError;
import io.metastore.node.access.UnavailableException;
import io.metastore.node.runtime.StandbyException;

/** The problem for each error of the node. */
public final class EtcdProblems {
    private static final String RETRY_AFTER = "Retry-After";
    private static final String NOT_APPLIED = "not-applied";

    private EtcdProblems() {}

    public static Problem of(EtcdError error) {
        return of(code(error), error.message(), outcome(error));
    }

    public static Problem of(UnavailableException rejection) {
        ProblemCode code =
                switch (rejection.reason()) {
                    case RECOVERING -> ProblemCode.RECOVERING;
                    case CORRUPT -> ProblemCode.CORRUPT;
                    case STUCK -> ProblemCode.STUCK;
                };
        return of(code, String.valueOf(rejection.getMessage()), NOT_APPLIED);
    }

    public static Problem of(StandbyException rejection) {
        return of(ProblemCode.STANDBY, String.valueOf(rejection.getMessage()), NOT_APPLIED);
    }

    private static Problem of(ProblemCode code, String detail, String outcome) {
        Problem problem =
                Problem.of(code, detail).with(json -> json.writeStringField("outcome", outcome));
        return switch (code) {
            case TOO_MANY_REQUESTS,
                    NO_LEADER,
                    UNHEALTHY_CLUSTER,
                    RECOVERING,
                    LEARNER,
                    STANDBY,
                    DRAINING,
                    STUCK ->
                    problem.withHeader(RETRY_AFTER, "1");
            case CORRUPT -> problem.withHeader(RETRY_AFTER, "60");
            default -> problem;
        };
    }

    /** Whether a write that failed so may have been carried out. */
    public static boolean isOutcomeUnknown(EtcdError error) {
        return switch (error) {
            case TIMEOUT,
                    TIMEOUT_DUE_TO_LEADER_FAIL,
                    TIMEOUT_DUE_TO_CONNECTION_LOST,
                    TIMEOUT_WAIT_APPLIED_INDEX,
                    TIMEOUT_LEADER_TRANSFER,
                    DEADLINE_EXCEEDED,
                    LEADER_CHANGED,
                    STOPPED,
                    CANCELED,
                    ANSWER_TOO_LARGE ->
                    true;
            default -> false;
        };
    }

    private static String outcome(EtcdError error) {
        return isOutcomeUnknown(error) ? "unknown" : NOT_APPLIED;
    }

    static ProblemCode code(EtcdError error) {
        return switch (error) {
            case KEY_NOT_FOUND -> ProblemCode.KEY_NOT_FOUND;
            case LEASE_NOT_FOUND -> ProblemCode.LEASE_NOT_FOUND;
            case MEMBER_NOT_FOUND -> ProblemCode.MEMBER_NOT_FOUND;
            case USER_NOT_FOUND -> ProblemCode.USER_NOT_FOUND;
            case ROLE_NOT_FOUND -> ProblemCode.ROLE_NOT_FOUND;
            case INDEX_NOT_FOUND -> ProblemCode.INDEX_NOT_FOUND;
            case FUTURE_REVISION -> ProblemCode.FUTURE_REVISION;
            case COMPACTED -> ProblemCode.COMPACTED;
            case NO_SPACE -> ProblemCode.NO_SPACE;
            case REQUEST_TOO_LARGE, ANSWER_TOO_LARGE -> ProblemCode.TOO_LARGE;
            case TOO_MANY_REQUESTS -> ProblemCode.TOO_MANY_REQUESTS;
            case LEASE_EXISTS, MEMBER_EXISTS, PEER_URL_EXISTS, USER_EXISTS, ROLE_EXISTS ->
                    ProblemCode.EXISTS;
            case AUTH_FAILED, USER_EMPTY, INVALID_AUTH_TOKEN, AUTH_OLD_REVISION ->
                    ProblemCode.UNAUTHENTICATED;
            case NO_LEADER, LEADER_CHANGED -> ProblemCode.NO_LEADER;
            case UNHEALTHY -> ProblemCode.UNHEALTHY_CLUSTER;
            case NOT_SUPPORTED_FOR_LEARNER -> ProblemCode.LEARNER;
            case STOPPED, TENANT_GONE -> ProblemCode.DRAINING;
            case CORRUPT -> ProblemCode.CORRUPT;
            case MEMBER_NOT_ENOUGH_STARTED,
                    TOKEN_KEY_VERIFY_ONLY,
                    MUTEX_SESSION_EXPIRED,
                    ELECTION_NOT_LEADER ->
                    ProblemCode.FAILED_PRECONDITION;
            case PASSWORD_TOO_LONG,
                    RANGE_STREAM_SORT_ORDER,
                    RANGE_STREAM_REVISION_FILTER,
                    ELECTION_LEADER_MISSING ->
                    ProblemCode.INVALID_ARGUMENT;
            case ELECTION_NO_LEADER -> ProblemCode.NOT_FOUND;
            case TIMEOUT_LEADER_TRANSFER -> ProblemCode.TIMEOUT;
            default -> byGrpcCode(error);
        };
    }

    private static ProblemCode byGrpcCode(EtcdError error) {
        if (error.message().contains("request timed out")) {
            return ProblemCode.TIMEOUT;
        }
        return switch (error.code()) {
            case INVALID_ARGUMENT, OUT_OF_RANGE -> ProblemCode.INVALID_ARGUMENT;
            case FAILED_PRECONDITION -> ProblemCode.FAILED_PRECONDITION;
            case ALREADY_EXISTS, ABORTED -> ProblemCode.EXISTS;
            case NOT_FOUND -> ProblemCode.NOT_FOUND;
            case PERMISSION_DENIED -> ProblemCode.PERMISSION_DENIED;
            case UNAUTHENTICATED -> ProblemCode.UNAUTHENTICATED;
            case RESOURCE_EXHAUSTED -> ProblemCode.TOO_MANY_REQUESTS;
            case UNAVAILABLE -> ProblemCode.NO_LEADER;
            case DEADLINE_EXCEEDED -> ProblemCode.TIMEOUT;
            case OK, CANCELLED, UNKNOWN, UNIMPLEMENTED, INTERNAL, DATA_LOSS -> ProblemCode.INTERNAL;
        };
    }
}
