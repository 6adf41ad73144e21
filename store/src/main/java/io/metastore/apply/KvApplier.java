package io.metastore.apply;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.CompactionResponse;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.WriteTxn;
import io.metastore.mvcc.row.KeyMetadata;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Applies puts and deletions, both single ones and those of a txn, and compactions. */
final class KvApplier {
    private KvApplier() {}

    static PutResponse put(ApplyContext context, PutRequest request) {
        WriteTxn txn = context.begin();
        checkPut(context, txn, request);
        context.allowance.settle(0);
        PutResponse response = put(context, txn, request, context::header);
        context.end(txn);
        return response;
    }

    static DeleteRangeResponse deleteRange(ApplyContext context, DeleteRangeRequest request) {
        WriteTxn txn = context.begin();
        DeleteRangeResponse response = deleteRange(context, txn, request, context::header);
        context.end(txn);
        return response;
    }

    static CompactionResponse compact(ApplyContext context, CompactionRequest request) {
        context.compact(request.getRevision());
        long revision = context.begin().revision();
        return CompactionResponse.newBuilder().setHeader(context.header(revision)).build();
    }

    /**
     * Rejects an invalid put. This reads the key only if necessary, because the put reads it
     * anyway.
     *
     * @param before the state before the command
     */
    static void checkPut(ApplyContext context, WriteTxn before, PutRequest request) {
        if (request.getLease() != 0 && !context.leases().exists(request.getLease())) {
            throw EtcdError.LEASE_NOT_FOUND.exception();
        }
        if (ignoresAnything(request) && before.metadata(request.getKey()) == null) {
            throw EtcdError.KEY_NOT_FOUND.exception();
        }
        context.allowance.put(before, request);
    }

    /** Puts a key after {@link #checkPut}, and updates its lease. */
    static PutResponse put(
            ApplyContext context,
            WriteTxn txn,
            PutRequest request,
            LongFunction<ResponseHeader> headers) {
        KeyValue current = ignoresAnything(request) ? txn.get(request.getKey()) : null;
        ByteString value =
                request.getIgnoreValue() && current != null
                        ? current.getValue()
                        : request.getValue();
        long lease =
                request.getIgnoreLease() && current != null
                        ? current.getLease()
                        : request.getLease();
        PutResponse.Builder response = PutResponse.newBuilder();
        KeyMetadata replaced;
        if (request.getPrevKv() || context.isPrevKvWatched()) {
            KeyValue previous = txn.put(request.getKey(), value, lease);
            replaced = previous == null ? null : KeyMetadata.of(previous);
            if (request.getPrevKv() && previous != null) {
                context.answer(room -> withPrevious(response, previous, room));
            }
        } else {
            replaced = txn.putUnread(request.getKey(), value, lease);
        }
        moveToLease(context, request.getKey(), replaced, lease);
        return response.setHeader(headers.apply(txn.revision())).build();
    }

    private static void moveToLease(
            ApplyContext context, ByteString key, @Nullable KeyMetadata replaced, long lease) {
        long leaseBefore = replaced == null ? 0 : replaced.lease();
        if (leaseBefore != lease) {
            byte[] keyBytes = key.toByteArray();
            context.leases().detach(leaseBefore, keyBytes);
            context.leases().attach(lease, keyBytes);
        }
    }

    /** Deletes a range and detaches its keys from their leases. */
    static DeleteRangeResponse deleteRange(
            ApplyContext context,
            WriteTxn txn,
            DeleteRangeRequest request,
            LongFunction<ResponseHeader> headers) {
        DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder();
        long deleted =
                txn.deleteRange(
                        request.getKey(),
                        request.getRangeEnd(),
                        version -> {
                            if (version.getLease() != 0) {
                                byte[] key = version.getKey().toByteArray();
                                context.leases().detach(version.getLease(), key);
                            }
                            if (request.getPrevKv()) {
                                context.answer(room -> withPrevious(response, version, room));
                            }
                        });
        return response.setHeader(headers.apply(txn.revision())).setDeleted(deleted).build();
    }

    private static PutResponse.Builder withPrevious(
            PutResponse.Builder response, KeyValue version, AnswerRoom room) {
        room.take(version.getSerializedSize() + AnswerRoom.VERSION_BYTES);
        return response.setPrevKv(version);
    }

    private static DeleteRangeResponse.Builder withPrevious(
            DeleteRangeResponse.Builder response, KeyValue version, AnswerRoom room) {
        room.take(version.getSerializedSize() + AnswerRoom.VERSION_BYTES);
        return response.addPrevKvs(version);
    }

    private static boolean ignoresAnything(PutRequest request) {
        return request.getIgnoreValue() || request.getIgnoreLease();
    }
}
