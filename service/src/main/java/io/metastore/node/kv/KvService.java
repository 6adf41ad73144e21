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
import io.metastore.node.kv.KvReader.Extent;
import io.metastore.node.limits.Admission;
import io.metastore.node.replication.LinearizableReads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads and writes keys. Stages complete on the caller's executor with the response or an {@code
 * EtcdException}. A write is admitted, checked, permitted and proposed, in this order. Any thread.
 */
public final class KvService {
    private final KvReader reader;
    private final KvWriter writer;
    private final LinearizableReads reads;
    private final Admission admission;
    private final Supplier<KvLimits> limits;

    public KvService(
            KvReader reader,
            KvWriter writer,
            LinearizableReads reads,
            Admission admission,
            Supplier<KvLimits> limits) {
        this.reader = reader;
        this.writer = writer;
        this.reads = reads;
        this.admission = admission;
        this.limits = limits;
    }

    public KvLimits limits() {
        return limits.get();
    }

    /** Reads a range whose response is small enough to be in memory at once. */
    public CompletionStage<RangeResponse> range(RangeRequest request, Caller caller) {
        return range(request, Extent.WHOLE, caller).thenApply(Listing::head);
    }

    /** Reads a range of any size. */
    public CompletionStage<Listing<RangeResponse>> list(RangeRequest request, Caller caller) {
        return range(request, Extent.FIRST_PIECE, caller);
    }

    /** Like {@link #list}, without the options that etcd's RangeStream rejects. */
    public CompletionStage<Listing<RangeResponse>> rangeStream(
            RangeRequest request, Caller caller) {
        return checked(() -> KvChecks.rangeStream(request))
                .thenCompose(valid -> list(request, caller));
    }

    private CompletionStage<Listing<RangeResponse>> range(
            RangeRequest request, Extent extent, Caller caller) {
        Consumer<PermissionCheck> permission = check -> check.range(request);
        Supplier<CompletionStage<Listing<RangeResponse>>> read =
                () -> reader.range(request, extent, caller);
        return checked(() -> KvChecks.range(request))
                .thenCompose(valid -> upToDate(request, request.getSerializable(), caller))
                .thenCompose(point -> caller.reading(request, permission, read));
    }

    public CompletionStage<PutResponse> put(PutRequest request, Caller caller) {
        Consumer<PermissionCheck> permission = check -> check.put(request);
        Supplier<CompletionStage<PutResponse>> write = () -> writer.put(request, caller);
        return admission
                .admit(RequestCosts.put(request), caller.executor())
                .thenRun(() -> KvChecks.put(request))
                .thenCompose(valid -> caller.changing(request, permission, write));
    }

    public CompletionStage<DeleteRangeResponse> deleteRange(
            DeleteRangeRequest request, Caller caller) {
        Consumer<PermissionCheck> permission = check -> check.deleteRange(request);
        Supplier<CompletionStage<DeleteRangeResponse>> write =
                () -> writer.deleteRange(request, caller);
        return admission
                .admit(0, caller.executor())
                .thenRun(() -> KvChecks.deleteRange(request))
                .thenCompose(valid -> caller.changing(request, permission, write));
    }

    /** Runs a txn whose response is small enough to be in memory at once. */
    public CompletionStage<TxnResponse> txn(TxnRequest request, Caller caller) {
        return txn(request, Extent.WHOLE, caller).thenApply(Listing::head);
    }

    /** Runs a txn. If it only reads, its ranges may have any size. */
    public CompletionStage<Listing<TxnResponse>> listingTxn(TxnRequest request, Caller caller) {
        return txn(request, Extent.FIRST_PIECE, caller);
    }

    private CompletionStage<Listing<TxnResponse>> txn(
            TxnRequest request, Extent extent, Caller caller) {
        if (!isRead(request)) {
            return write(request, () -> writer.txn(request, caller), caller)
                    .thenApply(Listing::whole);
        }
        Supplier<CompletionStage<Listing<TxnResponse>>> read =
                () -> reader.txn(request, extent, caller);
        return checked(() -> TxnChecks.txn(request, limits().txnOpsMax()))
                .thenCompose(valid -> upToDate(request, TxnReads.isSerializable(request), caller))
                .thenCompose(point -> caller.reading(request, check -> check.txn(request), read));
    }

    /**
     * Nesting allows far more operations than the three lists of one txn. So many would keep a
     * worker for long, so they go through the log, where the limits of writes bound them.
     */
    private boolean isRead(TxnRequest request) {
        return TxnReads.isReadOnly(request) && TxnReads.size(request) <= 3L * limits().txnOpsMax();
    }

    /** Carries out a txn that its client may have sent before. */
    CompletionStage<IdentifiedAnswer> txn(
            TxnRequest request, RequestIdentity identity, Caller caller) {
        return write(request, () -> writer.txn(request, identity, caller), caller);
    }

    private <T> CompletionStage<T> write(
            TxnRequest request, Supplier<CompletionStage<T>> write, Caller caller) {
        Consumer<PermissionCheck> permission = check -> check.txn(request);
        return admission
                .admit(RequestCosts.txn(request), caller.executor())
                .thenRun(() -> TxnChecks.txn(request, limits().txnOpsMax()))
                .thenCompose(valid -> caller.changing(request, permission, write));
    }

    /** Fails with what the check throws. */
    private static CompletionStage<Void> checked(Runnable check) {
        return CompletableFuture.completedFuture(null).thenRun(check);
    }

    /** Completes when the applied state is recent enough for a read. */
    private CompletionStage<Void> upToDate(Message request, boolean serializable, Caller caller) {
        // Before the wait, which a member that rejects the read need not begin.
        caller.admitRead(request);
        return serializable
                ? CompletableFuture.completedFuture(null)
                : caller.waiting(request, reads.linearizable(caller.executor(), caller.trace()));
    }
}
