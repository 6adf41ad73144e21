package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import io.metastore.raft.NotLeaderException;
import java.util.concurrent.CompletableFuture;

/**
 * One request to the library for a read index. Completes its future once. {@link ReadIndexBatcher}
 * handles timeouts: the library would use a timer that wakes up every millisecond from the first
 * request on.
 */
final class ReadIndexCall extends ReadIndexClosure {
    private static final long NO_TIMEOUT = -1;

    private final CompletableFuture<Long> answer = new CompletableFuture<>();

    ReadIndexCall() {
        super(NO_TIMEOUT);
    }

    CompletableFuture<Long> answer() {
        return answer;
    }

    void refused(Throwable cause) {
        answer.completeExceptionally(new NotLeaderException("closing", cause));
    }

    @Override
    public void run(Status status, long index, byte[] context) {
        if (status.isOk()) {
            answer.complete(index);
        } else {
            answer.completeExceptionally(
                    new NotLeaderException("no read index: " + status.getErrorMsg()));
        }
    }
}
