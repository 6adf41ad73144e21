package io.metastore.node.lock;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.log.LimitWarning;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A request that waits until its key is the oldest below a name.
 *
 * <ol>
 *   <li>It enters the queue, unless its lease is there already.
 *   <li>It looks for the nearest older key. If there is none, the request is complete.
 *   <li>It watches this key and its own. When one of them is deleted, it looks again.
 * </ol>
 *
 * <p>So the deletion of a key wakes one request, not the whole queue. Each look checks the rights
 * of the caller, and so does the last one. Confined to the executor of the caller.
 */
final class Waiter<T> implements KeyWatch.Listener {
    /**
     * What a request wants.
     *
     * @param lease the lease of the key, or 0 for a new one
     * @param proposal the value of the key, or null to keep the one that it may have
     * @param gone the error if the key is deleted before its turn
     */
    record Wish(ByteString name, long lease, @Nullable ByteString proposal, EtcdError gone) {}

    /** After this time, a refused request learns that its key may still be in the queue. */
    private static final long LEAVING_MILLIS_MAX = 7000;

    private final LockEnvironment environment;
    private final Caller caller;
    private final Wish wish;
    private final BiFunction<Place, ResponseHeader, T> answer;
    private final LockQueue queue;
    private final CompletableFuture<T> result = new CompletableFuture<>();

    /** The place and its watch, while the request waits for a deletion. */
    private @Nullable Place waiting;

    private @Nullable KeyWatch watch;

    /** The result in place of further waiting; null while the request may wait. */
    private @Nullable T refusal;

    /**
     * @param answer builds the response from the place in the queue and the latest header
     */
    Waiter(
            LockEnvironment environment,
            Caller caller,
            Wish wish,
            BiFunction<Place, ResponseHeader, T> answer) {
        this.environment = environment;
        this.caller = caller;
        this.wish = wish;
        this.answer = answer;
        this.queue = new LockQueue(environment, wish.name(), caller);
    }

    /** Enters the queue. To leave it, cancel the future on the executor of the caller. */
    CompletableFuture<T> start() {
        if (!environment.waiters().add()) {
            LimitWarning.LOCK_WAITERS.reached();
            return CompletableFuture.failedFuture(EtcdError.TOO_MANY_REQUESTS.exception());
        }
        result.minimalCompletionStage()
                .whenComplete(
                        (response, failure) -> {
                            Place left = stopWaiting();
                            if (left != null) {
                                leave(left);
                            }
                        });
        environment
                .leaseOrNew(wish.lease(), caller)
                .thenCompose(lease -> queue.enter(lease, wish.proposal()))
                .whenComplete(
                        (place, failure) -> {
                            if (place == null) {
                                end(failure);
                            } else {
                                // This member has applied the key, and so all keys before it.
                                look(place, true);
                            }
                        });
        return result;
    }

    /**
     * Ends the request with this result, unless a look that is under way finds it first in line.
     */
    void waitNoLonger(T otherwise) {
        refusal = otherwise;
        Place place = stopWaiting();
        if (place != null) {
            refuse(place, otherwise);
        }
    }

    /**
     * Answers after the key is gone, so that its deletion cannot hit the client's next request. The
     * key also goes if an earlier attempt has put it: its lease would get the lock without knowing.
     */
    private void refuse(Place place, T otherwise) {
        environment
                .timer()
                .pause(LEAVING_MILLIS_MAX, caller.executor())
                .thenRun(() -> fail(EtcdError.TIMEOUT.exception()));
        queue.leave(place)
                .thenAccept(
                        gone -> {
                            end(gone ? null : EtcdError.TIMEOUT.exception());
                            result.complete(otherwise);
                        });
    }

    private void look(Place place, boolean first) {
        queue.look(place, first)
                .whenComplete(
                        (view, failure) -> {
                            if (view == null) {
                                giveUp(place, !first, failure);
                            } else if (!view.taken()) {
                                end(wish.gone().exception());
                            } else if (result.isDone()) {
                                giveUp(place, !first || view.older() != null, null);
                            } else if (view.older() == null) {
                                environment.waiters().remove();
                                result.complete(
                                        answer.apply(
                                                place, first ? place.header() : view.header()));
                            } else if (refusal != null) {
                                refuse(place, refusal);
                            } else {
                                await(place, view.older(), view.header().getRevision() + 1);
                            }
                        });
    }

    private void await(Place place, ByteString older, long fromRevision) {
        KeyWatch opened = new KeyWatch(environment.watches(), caller.established(), this);
        waiting = place;
        watch = opened;
        opened.add(older, ByteString.EMPTY, fromRevision, FilterType.NOPUT);
        opened.add(place.key(), ByteString.EMPTY, fromRevision, FilterType.NOPUT);
    }

    private @Nullable Place stopWaiting() {
        Place place = waiting;
        if (watch != null) {
            watch.close();
        }
        watch = null;
        waiting = null;
        return place;
    }

    @Override
    public void changed(WatchResponse response) {
        Place place = stopWaiting();
        if (place != null) {
            look(place, false);
        }
    }

    @Override
    public void failed(EtcdError error) {
        Place place = stopWaiting();
        if (place != null) {
            giveUp(place, true, error.exception());
        }
    }

    /**
     * Fails the request and leaves the queue.
     *
     * @param waited whether the key is known not to be the owner's. A key that the request did not
     *     put may belong to an earlier request, which has the lock
     */
    private void giveUp(Place place, boolean waited, @Nullable Throwable failure) {
        fail(failure);
        if (waited || place.created()) {
            leave(place);
        } else {
            environment.waiters().remove();
        }
    }

    /** Until the key is gone, the request counts as waiting. */
    private void leave(Place place) {
        queue.leave(place).whenComplete((left, failure) -> environment.waiters().remove());
    }

    /** Fails the request, which is not in the queue. */
    private void end(@Nullable Throwable failure) {
        environment.waiters().remove();
        fail(failure);
    }

    private void fail(@Nullable Throwable failure) {
        if (failure != null) {
            result.completeExceptionally(Failures.cause(failure));
        }
    }
}
