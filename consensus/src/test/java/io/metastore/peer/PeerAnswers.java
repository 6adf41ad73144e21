package io.metastore.peer;

/** Makes outcomes of requests for tests of other packages. */
public final class PeerAnswers {
    private PeerAnswers() {}

    public static RequestFailure rejected(int code, String reason) {
        return RequestFailure.rejected(code, reason);
    }

    public static RequestFailure unanswered(String reason) {
        return RequestFailure.unanswered(reason);
    }
}
