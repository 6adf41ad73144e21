package io.metastore.node.traffic;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.tenant.ListTenantsRequest;
import io.metastore.command.IdentifiedAnswer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request, a response or some events, as a whole and for each key. A request counts when it
 * begins, so that one which takes longer than a measurement is seen too.
 */
public final class Activity {
    private static final ByteString LOWEST_KEY = ByteString.copyFrom(new byte[1]);

    private final Map<Target, Amount> parts = new HashMap<>();
    private Amount whole;
    private boolean probesRevision;
    private boolean poll;

    private Activity(Amount whole) {
        this.whole = whole;
    }

    /** A txn is one request for each key that it names, in any branch. */
    public static Activity ofRequest(Message request, boolean changes) {
        // A keepalive goes through the log like any write.
        boolean writes = changes || request instanceof LeaseKeepAliveRequest;
        var activity = new Activity(Amount.ofRequest(writes, request.getSerializedSize()));
        activity.addRequest(request);
        activity.probesRevision = request instanceof RangeRequest range && isRevisionProbe(range);
        activity.poll = isPollRequest(request);
        return activity;
    }

    public static Activity ofResponse(Message request, Message response) {
        Message sent = response instanceof IdentifiedAnswer named ? named.getAnswer() : response;
        var activity = new Activity(Amount.ofBytes(sent.getSerializedSize()));
        activity.addResponse(request, sent);
        activity.poll = isPollRequest(request);
        return activity;
    }

    /**
     * The beginning of a read that is no message of etcd.
     *
     * @param target null if it is not about keys
     */
    public static Activity ofRead(@Nullable Target target) {
        return of(target, Amount.ofRequest(false, 0));
    }

    /** The result of such a read. */
    public static Activity ofResult(@Nullable Target target, long bytes) {
        return of(target, Amount.ofBytes(bytes));
    }

    public static Activity ofEvents(List<Event> events) {
        var activity = new Activity(Amount.NOTHING);
        for (Event event : events) {
            var amount = new Amount(0, 0, event.getSerializedSize(), 1);
            activity.whole = activity.whole.join(amount);
            activity.add(Target.ofKey(event.getKv().getKey()), amount);
        }
        return activity;
    }

    private static Activity of(@Nullable Target target, Amount amount) {
        var activity = new Activity(amount);
        activity.add(target, amount);
        return activity;
    }

    boolean probesRevision() {
        return probesRevision;
    }

    boolean isPoll() {
        return poll;
    }

    Amount whole() {
        return whole;
    }

    Map<Target, Amount> parts() {
        return parts;
    }

    private void addRequest(Message request) {
        if (request instanceof TxnRequest txn) {
            txn.getCompareList().forEach(this::addRequest);
            txn.getSuccessList().forEach(operation -> addRequest(inside(operation)));
            txn.getFailureList().forEach(operation -> addRequest(inside(operation)));
        } else {
            boolean writes = request instanceof PutRequest || request instanceof DeleteRangeRequest;
            add(target(request), Amount.ofRequest(writes, request.getSerializedSize()));
        }
    }

    private void addResponse(Message request, Message response) {
        if (request instanceof TxnRequest txn && response instanceof TxnResponse done) {
            List<RequestOp> branch =
                    done.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
            for (int i = 0; i < Math.min(branch.size(), done.getResponsesCount()); i++) {
                ResponseOp part = done.getResponses(i);
                addResponse(
                        inside(branch.get(i)),
                        part.hasResponseTxn() ? part.getResponseTxn() : part);
            }
        } else {
            add(target(request), Amount.ofBytes(response.getSerializedSize()));
        }
    }

    private void add(@Nullable Target target, Amount amount) {
        if (target != null) {
            parts.merge(target, amount, Amount::join);
        }
    }

    private static Message inside(RequestOp operation) {
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> operation.getRequestRange();
            case REQUEST_PUT -> operation.getRequestPut();
            case REQUEST_DELETE_RANGE -> operation.getRequestDeleteRange();
            case REQUEST_TXN -> operation.getRequestTxn();
            case REQUEST_NOT_SET -> operation;
        };
    }

    private static @Nullable Target target(Message request) {
        if (request instanceof PutRequest put) {
            return Target.ofKey(put.getKey());
        }
        if (request instanceof RangeRequest range) {
            return isRevisionProbe(range) ? null : Target.of(range.getKey(), range.getRangeEnd());
        }
        if (request instanceof Compare compare) {
            return Target.of(compare.getKey(), compare.getRangeEnd());
        }
        if (request instanceof DeleteRangeRequest deletion) {
            return Target.of(deletion.getKey(), deletion.getRangeEnd());
        }
        return request instanceof WatchCreateRequest watch
                ? Target.of(watch.getKey(), watch.getRangeEnd())
                : null;
    }

    /** What backup agents and followers ask each second. None returns or changes a key. */
    private static boolean isPollRequest(Message request) {
        return (request instanceof RangeRequest range && isRevisionProbe(range))
                || request instanceof LeaseLeasesRequest
                || request instanceof AuthStatusRequest
                || request instanceof ListIndexesRequest
                || request instanceof HistoryRequest
                || (request instanceof ListTenantsRequest list && list.getBrief());
    }

    /**
     * Backup agents and followers learn the revision of each tenant by counting the lowest key. A
     * row for that key in each tenant would displace real keys.
     */
    private static boolean isRevisionProbe(RangeRequest range) {
        return range.getCountOnly()
                && range.getRangeEnd().isEmpty()
                && range.getKey().equals(LOWEST_KEY);
    }
}
