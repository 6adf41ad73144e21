package io.metastore.node.access;

import java.io.Serial;

/**
 * This member rejects a request that another member may serve. Nothing has been changed. etcd has
 * no error for these reasons. An expected response, so it has no stack trace.
 */
public final class UnavailableException extends RuntimeException {
    @Serial private static final long serialVersionUID = 1L;

    /** Why a member does not serve its data. */
    public enum Reason {
        RECOVERING(
                "this member has started and waits for a majority of the cluster;"
                        + " start the other members, which its log names, or wait while it catches up with them"),
        CORRUPT("the alarm CORRUPT names this member, so it serves no data; use another member"),
        STUCK("this member is stuck; use another member");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    private final Reason reason;

    public UnavailableException(Reason reason) {
        this(reason, reason.text);
    }

    private UnavailableException(Reason reason, String text) {
        super("metastore: " + text, null, false, false);
        this.reason = reason;
    }

    static UnavailableException recovering(String obstacle) {
        return new UnavailableException(
                Reason.RECOVERING,
                "this member has started and waits for a majority of the cluster, but " + obstacle);
    }

    public static UnavailableException stuck(String why) {
        return new UnavailableException(Reason.STUCK, Reason.STUCK.text + " (" + why + ")");
    }

    public Reason reason() {
        return reason;
    }
}
