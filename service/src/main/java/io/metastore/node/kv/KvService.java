package io.metastore.node.kv;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.apply.RequestCosts;
import io.metastore.apply.TxnReads;
import io.metastore.auth.PermissionCheck;
import io.metastore.command.IdentifiedAnswer;
import io.metastore.command.RequestIdentity;
import io.metastore.node.access.Caller;
import io.metastore.node.access.RequestKind;
import io.metastore.node.admission.Admission;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.runtime.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads and writes keys. Stages complete on the caller's executor with the response or an {@code
 * EtcdException}. Any thread.
 */
public final class KvService {
    private final KvReader reader;
    private final KvWriter writer;
    private final LinearizableReads reads;
    private final Admission admission;
    private final KvLimits limits;

    public KvService(
            KvReader reader,
            KvWriter writer,
            LinearizableReads reads,
            Admission admission,
            KvLimits limits) {
        this.reader = reader;
        this.writer = writer;
        this.reads = reads;
        this.admission = admission;
        this.limits = limits;
    }

    public CompletionStage<RangeResponse> range(RangeRequest request, Caller caller) {
        return checked(
                () -> KvChecks.range(request),
                () ->
                        read(
                                request,
                                request.getSerializable(),
                                check -> check.range(request),
                                () -> reader.range(request, caller.executor()),
                                caller));
    }

    /** Opens a range to be read in pieces, all at one revision. */
    public CompletionStage<RangePieces> rangeStream(RangeRequest request, Caller caller) {
        return checked(
                () -> KvChecks.rangeStream(request),
                () ->
                        SortedPieces.isWanted(request)
                                ? range(request, caller)
                                        .thenApply(
                                                whole ->
                                                        new SortedPieces(
                                                                whole, limits.requestBytesMax()))
                                : read(
                                        request,
                                        request.getSerializable(),
                                        check -> check.range(request),
                                        () -> open(request),
                                        caller));
    }

    private CompletionStage<RangePieces> open(RangeRequest request) {
        return CompletableFuture.completedFuture(reader.open(request, limits.requestBytesMax()));
    }

    public CompletionStage<PutResponse> put(PutRequest request, Caller caller) {
        CompletionStage<PutResponse> rejected =
                admission.reject(RequestCosts.put(request), caller.executor());
        return rejected != null
                ? rejected
                : checked(
                        () -> KvChecks.put(request),
                        () ->
                                caller.changing(
                                        request,
                                        check -> check.put(request),
                                        () -> writer.put(request, caller)));
    }

    public CompletionStage<DeleteRangeResponse> deleteRange(
            DeleteRangeRequest request, Caller caller) {
        CompletionStage<DeleteRangeResponse> rejected = admission.reject(0, caller.executor());
        return rejected != null
                ? rejected
                : checked(
                        () -> KvChecks.deleteRange(request),
                        () ->
                                caller.changing(
                                        request,
                                        check -> check.deleteRange(request),
                                        () -> writer.deleteRange(request, caller)));
    }

    public CompletionStage<TxnResponse> txn(TxnRequest request, Caller caller) {
        return TxnReads.isReadOnly(request)
                ? checked(
                        () -> TxnChecks.txn(request, limits.txnOpsMax()),
                        () ->
                                read(
                                        request,
                                        TxnReads.isSerializable(request),
                                        check -> check.txn(request),
                                        () -> reader.txn(request, caller.executor()),
                                        caller))
                : write(request, () -> writer.txn(request, caller), caller);
    }

    /** Carries out a txn that its client may have sent before. */
    CompletionStage<IdentifiedAnswer> txn(
            TxnRequest request, RequestIdentity identity, Caller caller) {
        return write(request, () -> writer.txn(request, identity, caller), caller);
    }

    private <T> CompletionStage<T> write(
            TxnRequest request, Supplier<CompletionStage<T>> write, Caller caller) {
        CompletionStage<T> rejected =
                admission.reject(RequestCosts.txn(request), caller.executor());
        return rejected != null
                ? rejected
                : checked(
                        () -> TxnChecks.txn(request, limits.txnOpsMax()),
                        () -> caller.changing(request, check -> check.txn(request), write));
    }

    /** Begins an operation if the request is valid. */
    private static <T> CompletionStage<T> checked(
            Runnable check, Supplier<CompletionStage<T>> operation) {
        return Failures.inStage(
                () -> {
                    check.run();
                    return operation.get();
                });
    }

    private <T> CompletionStage<T> read(
            Message request,
            boolean serializable,
            Consumer<PermissionCheck> permission,
            Supplier<CompletionStage<T>> read,
            Caller caller) {
        // Before the wait, which a member that rejects the read need not begin.
        caller.admit(RequestKind.ofRead(request));
        CompletionStage<Void> upToDate =
                serializable
                        ? CompletableFuture.completedFuture(null)
                        : reads.linearizable(caller.executor());
        return upToDate.thenCompose(point -> caller.reading(request, permission, read));
    }
}
