package io.metastore.node.lock;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.Failures;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The keys below a name, as one caller may read and write them. Stages complete on the executor of
 * the caller.
 */
final class LockQueue {
    /** Time between two attempts to delete a key while there is no space or no leader. */
    static final long RETRY_MILLIS = 1000;

    /** After these errors, later attempts fail too. */
    private static final Set<EtcdError> FINAL = EnumSet.of(EtcdError.STOPPED, EtcdError.CORRUPT);

    private final LockEnvironment environment;
    private final ByteString name;
    private final Caller caller;
    private final Caller established;

    LockQueue(LockEnvironment environment, ByteString name, Caller caller) {
        this.environment = environment;
        this.name = name;
        this.caller = caller;
        this.established = caller.established();
    }

    /**
     * What a place looks like at a revision.
     *
     * @param taken whether its key exists
     * @param older the nearest older key, or null if the place is the first
     */
    record View(boolean taken, @Nullable ByteString older, ResponseHeader header) {}

    /**
     * Puts the key of a lease, unless it exists.
     *
     * @param proposal the value that the key must have, or null to keep the one that it may have
     */
    CompletionStage<Place> enter(long lease, @Nullable ByteString proposal) {
        ByteString key = QueueRequests.key(name, lease);
        ByteString value = proposal == null ? ByteString.EMPTY : proposal;
        return txn(QueueRequests.enter(key, lease, value), caller)
                .thenCompose(response -> entered(key, lease, proposal, response));
    }

    private CompletionStage<Place> entered(
            ByteString key, long lease, @Nullable ByteString proposal, TxnResponse response) {
        ResponseHeader header = response.getHeader();
        if (response.getSucceeded()) {
            return CompletableFuture.completedFuture(
                    new Place(key, lease, header.getRevision(), true, header));
        }
        KeyValue existing = response.getResponses(0).getResponseRange().getKvs(0);
        Place place = new Place(key, lease, existing.getCreateRevision(), false, header);
        return proposal == null || proposal.equals(existing.getValue())
                ? CompletableFuture.completedFuture(place)
                : propose(place, proposal);
    }

    /** Changes the value. If the key was deleted in the meantime, the next view shows it. */
    private CompletionStage<Place> propose(Place place, ByteString proposal) {
        var change =
                QueueRequests.change(place.key(), place.createRevision(), place.lease(), proposal);
        return txn(change, caller).thenApply(response -> place);
    }

    /**
     * Reads a place and the one before it.
     *
     * @param serializable whether the state of this member is recent enough
     */
    CompletionStage<View> look(Place place, boolean serializable) {
        return txn(QueueRequests.look(name, place, serializable), established)
                .thenApply(
                        response -> {
                            RangeResponse own = response.getResponses(0).getResponseRange();
                            RangeResponse older = response.getResponses(1).getResponseRange();
                            return new View(
                                    own.getKvsCount() > 0
                                            && own.getKvs(0).getCreateRevision()
                                                    == place.createRevision(),
                                    older.getKvsCount() > 0 ? older.getKvs(0).getKey() : null,
                                    response.getHeader());
                        });
    }

    /**
     * Deletes the key of a place, with as many attempts as it takes. The member does this itself,
     * because the user may have lost the permission. Completes with true when the key is gone, and
     * with false when this member can no longer write.
     */
    CompletionStage<Boolean> leave(Place place) {
        var left = new CompletableFuture<Boolean>();
        leave(place, left);
        return left;
    }

    private void leave(Place place, CompletableFuture<Boolean> left) {
        Caller member = Caller.ofMember(caller.executor());
        txn(QueueRequests.leave(place.key(), place.createRevision()), member)
                .whenComplete(
                        (response, failure) -> {
                            if (failure != null && mayPass(failure)) {
                                Runnable again = () -> member.execute(() -> leave(place, left));
                                environment.timer().after(RETRY_MILLIS, again);
                            } else {
                                left.complete(failure == null);
                            }
                        });
    }

    private CompletionStage<TxnResponse> txn(TxnRequest request, Caller author) {
        return environment.kv().txn(request, author);
    }

    private static boolean mayPass(Throwable failure) {
        return Failures.cause(failure) instanceof EtcdException e && !FINAL.contains(e.error());
    }
}
