package io.metastore.node.replication;

import com.google.protobuf.Message;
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

    /** Proposes a command of this member itself. */
    default CompletionStage<Message> submit(Command command, Executor executor) {
        return submit(command, executor, RequestTrace.NONE);
    }

    boolean isLeaderKnown();
}
