package io.metastore.node.kv;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.apply.AnswerSizes;
import io.metastore.command.Command;
import io.metastore.command.IdentifiedAnswer;
import io.metastore.command.RequestIdentity;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.ReadView;
import io.metastore.node.access.Caller;
import io.metastore.node.replication.Proposals;
import io.metastore.node.runtime.Failures;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * Proposes writes of keys. Some responses show what is in the store: previous versions, or ranges
 * inside of a txn. A write is carried out once it is in the log, so the size of such a response is
 * measured before, and memory is reserved for it. Only if the state grows in between can a response
 * still be too large; its client gets the error that etcd would send. Any thread.
 */
public final class KvWriter {
    /** For responses that need not be measured. */
    private static final BiConsumer<ReadView, AnswerRoom> SMALL = (view, room) -> {};

    private final MvccStore store;
    private final Proposals proposals;
    private final ResponseBuilder answers;
    private final int requestBytesMax;

    public KvWriter(
            MvccStore store, Proposals proposals, ResponseBuilder answers, int requestBytesMax) {
        this.store = store;
        this.proposals = proposals;
        this.answers = answers;
        this.requestBytesMax = requestBytesMax;
    }

    CompletionStage<PutResponse> put(PutRequest request, Caller caller) {
        return propose(
                        Command.newBuilder().setPut(request),
                        request.getPrevKv() ? 1 : 0,
                        SMALL,
                        caller)
                .thenApply(PutResponse.class::cast);
    }

    CompletionStage<DeleteRangeResponse> deleteRange(DeleteRangeRequest request, Caller caller) {
        return propose(
                        Command.newBuilder().setDeleteRange(request),
                        AnswerSizes.keysMax(request),
                        (view, room) -> AnswerSizes.measure(view, request, room),
                        caller)
                .thenApply(DeleteRangeResponse.class::cast);
    }

    CompletionStage<TxnResponse> txn(TxnRequest request, Caller caller) {
        return propose(
                        Command.newBuilder().setTxn(request),
                        AnswerSizes.keysMax(request),
                        (view, room) -> AnswerSizes.measure(view, request, room),
                        caller)
                .thenApply(TxnResponse.class::cast);
    }

    /** Carries out a txn unless its identity shows that this has been done. */
    CompletionStage<IdentifiedAnswer> txn(
            TxnRequest request, RequestIdentity identity, Caller caller) {
        return propose(
                        Command.newBuilder().setTxn(request).setIdentity(identity),
                        AnswerSizes.keysMax(request),
                        (view, room) -> AnswerSizes.measure(view, request, room),
                        caller)
                .thenApply(IdentifiedAnswer.class::cast);
    }

    /**
     * @param keysMax how many keys the response shows at most, -1 for any number
     * @param measure takes the room that the response needs in a state
     */
    private CompletionStage<Message> propose(
            Command.Builder command,
            int keysMax,
            BiConsumer<ReadView, AnswerRoom> measure,
            Caller caller) {
        if (keysMax == 0) {
            return submit(command, AnswerRoom.UNBOUNDED, caller);
        }
        long bytesMax = (long) keysMax * requestBytesMax * ResponseRoom.COPIES;
        if (keysMax > 0 && (measure == SMALL || bytesMax <= answers.memory().bytesMax() / 4)) {
            return submitMeasured(
                    command, ResponseRoom.of(answers.memory(), answers.memory().open()), caller);
        }
        return answers.buildHeld(room -> measured(measure, room))
                .handle(KvWriter::allowance)
                .thenComposeAsync(room -> submitMeasured(command, room, caller), caller.executor());
    }

    private CompletionStage<Message> submitMeasured(
            Command.Builder command, ResponseRoom measured, Caller caller) {
        ResponseRoom room = measured.forCommand();
        return submit(command, room, caller).whenComplete((answer, failure) -> room.close());
    }

    private CompletionStage<Message> submit(
            Command.Builder command, AnswerRoom room, Caller caller) {
        return proposals.submit(
                caller.authored(command), room, caller.origin().host(), caller.executor());
    }

    private Boolean measured(BiConsumer<ReadView, AnswerRoom> measure, AnswerRoom room) {
        try (ReadTxn txn = store.read()) {
            measure.accept(txn, room);
        } catch (EtcdException e) {
            // Whether a revision can be read is decided when the write is carried out.
            if (e.error() != EtcdError.COMPACTED && e.error() != EtcdError.FUTURE_REVISION) {
                throw e;
            }
        }
        return true;
    }

    /** Nothing has been written yet, so a response that never fits makes the request too large. */
    private static ResponseRoom allowance(ResponseBuilder.Built<Boolean> built, Throwable failure) {
        if (failure == null) {
            return built.room();
        }
        Throwable cause = Failures.cause(failure);
        if (cause instanceof EtcdException e && e.error() == EtcdError.ANSWER_TOO_LARGE) {
            throw EtcdError.REQUEST_TOO_LARGE.exception();
        }
        throw new CompletionException(cause);
    }
}
