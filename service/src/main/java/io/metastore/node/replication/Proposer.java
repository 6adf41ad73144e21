package io.metastore.node.replication;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.Message;
import io.metastore.command.Author;
import io.metastore.command.Command;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.tracing.RequestTrace;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** How the parts of one store get their commands into the log. Any thread. */
public interface Proposer {
    /**
     * Proposes a command of a client.
     *
     * @param room limits the size of the response, which may show more than the command contains;
     *     called by the apply thread
     * @param client the IP address; clients take turns
     * @param executor where the stage completes, with the response or an {@code EtcdException}
     * @param trace shows the phases of the command
     */
    CompletionStage<Message> submit(
            Command command, AnswerRoom room, String client, Executor executor, RequestTrace trace);

    /** The same for a command whose response is small. */
    default CompletionStage<Message> submit(
            Command command, Executor executor, RequestTrace trace) {
        return submit(command, AnswerRoom.UNBOUNDED, "", executor, trace);
    }

    /** The same for a request that is not traced. */
    default CompletionStage<Message> submit(Command command, Executor executor) {
        return submit(command, executor, RequestTrace.NONE);
    }

    /**
     * Proposes a command in the name of this member, which may do everything. No client learns of a
     * failure, so it is logged.
     */
    @CanIgnoreReturnValue
    default CompletionStage<Message> submitOwn(Command.Builder command, Executor executor) {
        Command own = command.setAuthor(Author.newBuilder().setMember(true)).build();
        CompletionStage<Message> result = submit(own, executor);
        result.whenComplete(
                (response, failure) -> {
                    if (failure != null) {
                        failed(own, failure);
                    }
                });
        return result;
    }

    /** Logs why a command of this member has had no effect. */
    void failed(Command own, Throwable failure);

    /** Whether there is a leader, or was one so recently that the next may be taking over. */
    boolean isLeaderExpected();
}
