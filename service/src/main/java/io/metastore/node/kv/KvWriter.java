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
import io.metastore.engine.LongScanException;
import io.metastore.log.LimitWarning;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.access.Caller;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.Failures;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Proposes writes of keys. Some responses show what is in the store: previous versions, or ranges
 * inside of a txn. A write is carried out once it is in the log, so the size of such a response is
 * measured before, and memory is reserved for it. Only if the state grows in between can a response
 * still be too large; its client gets the error that etcd would send. Any thread.
 */
public final class KvWriter {
    private final MvccStore store;
    private final Proposer proposals;
    private final ResponseBuilder answers;

    /** So many keys take at most a quarter of the memory, however large they are. */
    private final long unmeasuredKeysMax;

    public KvWriter(
            MvccStore store, Proposer proposals, ResponseBuilder answers, int requestBytesMax) {
        this.store = store;
        this.proposals = proposals;
        this.answers = answers;
        unmeasuredKeysMax = answers.memory().bytesMax() / 4 / ResponseRoom.COPIES / requestBytesMax;
    }

    CompletionStage<PutResponse> put(PutRequest request, Caller caller) {
        Command.Builder command = Command.newBuilder().setPut(request);
        CompletionStage<Message> response =
                request.getPrevKv()
                        ? submitCounted(command, answers.emptyRoom(), caller)
                        : submit(command, AnswerRoom.UNBOUNDED, caller);
        return response.thenApply(PutResponse.class::cast);
    }

    CompletionStage<DeleteRangeResponse> deleteRange(DeleteRangeRequest request, Caller caller) {
        Command.Builder command = Command.newBuilder().setDeleteRange(request);
        return propose(command, caller).thenApply(DeleteRangeResponse.class::cast);
    }

    CompletionStage<TxnResponse> txn(TxnRequest request, Caller caller) {
        Command.Builder command = Command.newBuilder().setTxn(request);
        return propose(command, caller).thenApply(TxnResponse.class::cast);
    }

    /** Carries out a txn unless its identity shows that this has been done. */
    CompletionStage<IdentifiedAnswer> txn(
            TxnRequest request, RequestIdentity identity, Caller caller) {
        Command.Builder command = Command.newBuilder().setTxn(request).setIdentity(identity);
        return propose(command, caller).thenApply(IdentifiedAnswer.class::cast);
    }

    /** Proposes a txn or a deletion. */
    private CompletionStage<Message> propose(Command.Builder command, Caller caller) {
        long keysMax =
                command.hasTxn()
                        ? AnswerSizes.keysMax(command.getTxn())
                        : AnswerSizes.keysMax(command.getDeleteRange());
        List<KeyRange> deleted = AnswerSizes.deletedRanges(command);
        if (!deleted.isEmpty() && !isLittle(deleted)) {
            // What is in the log must fit into the heap, also at each start.
            return answers.buildHeld(
                            room ->
                                    measure(deleted, room)
                                            && (keysMax == 0 || measure(command, room)))
                    .handle(this::allowance)
                    .thenComposeAsync(
                            room -> submitCounted(command, room, caller), caller.executor());
        }
        boolean showsKeys = keysMax > 0;
        if (!showsKeys) {
            return submit(command, AnswerRoom.UNBOUNDED, caller);
        }
        if (keysMax <= unmeasuredKeysMax) {
            return submitCounted(command, answers.emptyRoom(), caller);
        }
        return answers.buildHeld(room -> measure(command, room))
                .handle(this::allowance)
                .thenComposeAsync(room -> submitCounted(command, room, caller), caller.executor());
    }

    private CompletionStage<Message> submitCounted(
            Command.Builder command, ResponseRoom reserved, Caller caller) {
        ResponseRoom room = reserved.forCommand();
        return submit(command, room, caller).whenComplete((answer, failure) -> room.close());
    }

    private CompletionStage<Message> submit(
            Command.Builder command, AnswerRoom room, Caller caller) {
        return proposals.submit(
                caller.authored(command),
                room,
                caller.origin().host(),
                caller.executor(),
                caller.trace());
    }

    private boolean isLittle(List<KeyRange> deleted) {
        try (ReadTxn txn = store.readBriefly()) {
            return txn.deletesLittle(deleted);
        } catch (LongScanException notCached) {
            return false;
        }
    }

    private boolean measure(List<KeyRange> deleted, AnswerRoom room) {
        try (ReadTxn txn = store.read()) {
            deleted.stream()
                    .filter(range -> !range.isEmpty())
                    .forEach(range -> txn.measureDeletion(range, room));
        } catch (EtcdException e) {
            if (e.error() != EtcdError.ANSWER_TOO_LARGE) {
                throw e;
            }
            LimitWarning.WRITE_SIZE.reached();
            throw EtcdError.WRITE_TOO_LARGE.exception();
        }
        return true;
    }

    /** Takes the room that the response needs in the present state. */
    private Boolean measure(Command.Builder command, AnswerRoom room) {
        try (ReadTxn txn = store.read()) {
            if (command.hasTxn()) {
                AnswerSizes.measure(txn, command.getTxn(), room);
            } else {
                AnswerSizes.measure(txn, command.getDeleteRange(), room);
            }
        } catch (EtcdException e) {
            // Whether a revision can be read is decided when the write is carried out.
            if (e.error() != EtcdError.COMPACTED && e.error() != EtcdError.FUTURE_REVISION) {
                throw e;
            }
        }
        return true;
    }

    /** Nothing has been written yet, so a response that never fits makes the request too large. */
    private ResponseRoom allowance(ResponseBuilder.Built<Boolean> built, Throwable failure) {
        if (failure == null) {
            return built.room();
        }
        Throwable cause = Failures.cause(failure);
        if (Failures.is(cause, EtcdError.ANSWER_TOO_LARGE)) {
            LimitWarning.WRITE_RESPONSE.reached();
            throw EtcdError.REQUEST_TOO_LARGE.exception();
        }
        throw new CompletionException(cause);
    }
}
