package io.metastore.node.access;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.WatchCancelReason;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.mvccpb.Event;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.runtime.Failures;
import io.metastore.node.runtime.StandbyException;
import io.metastore.node.traffic.Activity;
import io.metastore.watch.WatchPermission;
import io.metastore.watch.WatchStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates watchers that only show what their clients may read. Event loop of the stream. */
public final class WatchAccess {
    /** Passes the caller of a request to an operation; fails if the credentials are wrong. */
    public interface Client {
        CompletionStage<Caller> call(Function<Caller, CompletionStage<Caller>> operation);
    }

    private WatchAccess() {}

    /**
     * Creates a watcher. The stream refuses it if the client may not read its keys, and cancels it
     * when the client loses that permission.
     *
     * @return completes when the stream has handled the request
     */
    public static CompletionStage<Void> create(
            WatchStream stream, WatchCreateRequest request, Client client) {
        KeyRange range = WatchStream.rangeOf(request);
        return permitted(request, range, client)
                .handle(
                        (caller, failure) -> {
                            EtcdError rejection = failure == null ? null : ofMember(failure);
                            if (rejection == null) {
                                stream.create(request, permission(caller, failure));
                            } else {
                                stream.fail(rejection);
                            }
                            return null;
                        });
    }

    /**
     * The error that ends the stream if this member serves no watches; null for other failures.
     * Clients give up a watcher that is canceled, but resume those of a stream at another member.
     */
    private static @Nullable EtcdError ofMember(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof UnavailableException || cause instanceof StandbyException) {
            return EtcdError.UNHEALTHY;
        }
        return cause instanceof EtcdException e && e.error() == EtcdError.NOT_SUPPORTED_FOR_LEARNER
                ? e.error()
                : null;
    }

    /** The same for a client whose credentials have been checked. */
    public static CompletionStage<Void> create(
            WatchStream stream, WatchCreateRequest request, Caller caller) {
        return create(stream, request, operation -> operation.apply(caller));
    }

    private static CompletionStage<Caller> permitted(
            WatchCreateRequest request, KeyRange range, Client client) {
        return client.call(
                caller ->
                        caller.permitted(
                                request,
                                check -> check.read(range),
                                caller.unlessStuck(
                                        () -> CompletableFuture.completedFuture(caller))));
    }

    private static WatchPermission permission(
            @Nullable Caller caller, @Nullable Throwable failure) {
        if (caller == null) {
            return range -> reason(Failures.cause(failure));
        }
        return new Watching(caller.established());
    }

    private record Watching(Caller caller) implements WatchPermission {
        @Override
        public @Nullable String refusal(KeyRange range) {
            EtcdError refusal = caller.refusal(check -> check.read(range));
            return refusal == null ? null : WatchCancelReason.of(refusal);
        }

        @Override
        public boolean isAdministrator() {
            return caller.hasEntered();
        }

        @Override
        public void shown(List<Event> events) {
            if (!events.isEmpty() && caller.isMeasured()) {
                caller.count(Activity.ofEvents(events));
            }
        }
    }

    private static String reason(Throwable failure) {
        return failure instanceof EtcdException e
                ? WatchCancelReason.of(e.error())
                : WatchCancelReason.of(EtcdError.PERMISSION_DENIED);
    }
}
