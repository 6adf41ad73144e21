package io.metastore.rest.problem;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of problems. Programs tell them apart by these names. */
public enum ProblemCode {
    INVALID_ARGUMENT(
            400, "The request is not valid", "Correct what the detail names, then send it again."),
    FUTURE_REVISION(
            400,
            "The revision does not exist yet",
            "The store has not reached this revision. Use one that an answer has reported."),
    UNAUTHENTICATED(
            401,
            "Sign in first",
            "Send a token as \"Authorization: Bearer\", or a user name and a password as"
                    + " \"Authorization: Basic\". A token may have expired."),
    PERMISSION_DENIED(
            403,
            "This user may not do that",
            "Ask an administrator for a role with the permission."),
    CROSS_SITE(
            403,
            "A web page of another site sent this request",
            "Name the page's origin in the setting cors if it may write here."),
    NOT_FOUND(404, "There is no such path", "See /q/openapi for all paths."),
    KEY_NOT_FOUND(404, "There is no such key", "It was never created, or it has been deleted."),
    LEASE_NOT_FOUND(
            404, "There is no such lease", "It has expired or was revoked. Grant a new one."),
    MEMBER_NOT_FOUND(404, "There is no such member", "See /api/v1/members for their ids."),
    USER_NOT_FOUND(404, "There is no such user", "See /api/v1/users for their names."),
    ROLE_NOT_FOUND(404, "There is no such role", "See /api/v1/roles for their names."),
    INDEX_NOT_FOUND(404, "There is no such index", "See /api/v1/indexes for their names."),
    TENANT_NOT_FOUND(404, "There is no such tenant", "See /api/v1/tenants for their names."),
    UNDO_NOT_FOUND(
            404,
            "This member has no such undo",
            "It is at another member, has expired, or was lost in a restart, and may be half done. Running the same undo again completes it."),
    METHOD_NOT_ALLOWED(
            405, "The path does not have this method", "The header Allow names those it has."),
    EXISTS(409, "It exists already", "Use what is there, or choose another id."),
    FAILED_PRECONDITION(
            409,
            "The cluster is not in the state that this needs",
            "The detail says what is missing."),
    LOCK_HELD(
            409,
            "Another lease has the lock",
            "The request has left the queue. Try again later, or allow it more time with \"wait\"."),
    TOO_MANY_KEYS(
            409,
            "There are more keys than expected",
            "Nothing was deleted. Look at the keys again, then send their count."),
    COMPACTED(
            410,
            "The revision has been removed by compaction",
            "Read the present state, then go on from the revision of that answer."),
    REVISION_MISMATCH(
            412,
            "The key has changed",
            "Nothing was written. \"current\" shows the key as it is now."),
    TOO_LARGE(
            413,
            "Too large",
            "The setting max-request-bytes limits what one request may carry; ask for fewer keys"
                    + " if the answer is too large."),
    MEDIA_TYPE(
            415, "The body has the wrong type", "Send JSON with Content-Type: application/json."),
    HOST(
            421,
            "This server does not answer to that host name",
            "Without TLS, use an IP address, localhost or an advertised client URL, or name the"
                    + " host in the setting host-whitelist."),
    IDEMPOTENCY_KEY_REUSED(
            422,
            "The Idempotency-Key belongs to another request",
            "Use a new key for each new request, and the same one only to repeat it."),
    TOO_MANY_REQUESTS(
            429, "This member has too much to do", "Try again after the time in Retry-After."),
    INTERNAL(
            500,
            "An unexpected failure",
            "The log of the member has the cause under the request id."),
    NO_LEADER(
            503,
            "The cluster has no leader at the moment",
            "Try again soon. Reads with serializable=true work meanwhile."),
    UNHEALTHY_CLUSTER(
            503,
            "Not enough members are healthy for this",
            "It needs a member that is down, has just started, or whose disk stalls. See"
                    + " /api/v1/members, start or remove that member, and try again after five"
                    + " seconds."),
    RECOVERING(
            503,
            "This member waits for a majority of the cluster",
            "Send the request to another member, or start the members that are missing."),
    LEARNER(
            503,
            "This member is a learner",
            "Send the request to a voter. A learner serves only its status, backups and reads"
                    + " with serializable=true."),
    STANDBY(
            503,
            "This cluster is a standby",
            "Send the request to the primary, which the detail names. A standby serves events and reads with serializable=true."),
    DRAINING(503, "This member is stopping", "Send the request to another member."),
    STUCK(
            503,
            "This member is stuck",
            "Send the request to another member. This one serves its status, top and reads with"
                    + " serializable=true."),
    CORRUPT(
            503,
            "The data of the members differ",
            "Writes are blocked until an operator has repaired the cluster. Read from a member"
                    + " that the alarm does not name."),
    TIMEOUT(
            504,
            "The cluster did not answer in time",
            "If \"outcome\" is \"unknown\", the write may have been carried out: read before you"
                    + " repeat it."),
    NO_SPACE(
            507,
            "The database has no space left",
            "Compact and defragment, raise the quota or free the disk; then clear the alarm."
                    + " The setting auto-compaction-retention limits the history.");

    private final int status;
    private final String title;
    private final String advice;

    ProblemCode(int status, String title, String advice) {
        this.status = status;
        this.title = title;
        this.advice = advice;
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    public String title() {
        return title;
    }

    /** What a client can do about it. */
    public String advice() {
        return advice;
    }

    /** The name in the path of its page, such as {@code no-space}. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<ProblemCode> ofSlug(String slug) {
        return Stream.of(values()).filter(code -> code.slug().equals(slug)).findFirst();
    }

    /** An exception for a problem of this kind. */
    public ProblemException exception(String detail) {
        return Problem.of(this, detail).exception();
    }
}
