package io.metastore.client.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.api.admin.SearchRequest;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.Compare.CompareResult;
import io.metastore.api.etcdserverpb.Compare.CompareTarget;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.api.etcdserverpb.RangeRequest.SortTarget;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.client.kv.Bytes;
import io.metastore.client.kv.Condition;
import io.metastore.client.kv.Delete;
import io.metastore.client.kv.Operation;
import io.metastore.client.kv.Put;
import io.metastore.client.kv.Range;
import io.metastore.client.kv.Search;
import io.metastore.client.kv.Txn;

/** Converts requests to messages. */
final class Requests {
    private Requests() {}

    static TxnRequest txn(Txn txn) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        txn.conditions().forEach(condition -> request.addCompare(compare(condition)));
        txn.operations().forEach(operation -> request.addSuccess(operation(operation)));
        txn.otherwise().forEach(operation -> request.addFailure(operation(operation)));
        return request.build();
    }

    static SearchRequest search(Search search) {
        return SearchRequest.newBuilder()
                .setPrefix(bytes(search.prefix()))
                .setSelector(search.selector())
                .setWhere(search.where())
                .setSelect(search.select())
                .setRevision(search.revision())
                .build();
    }

    static RangeRequest range(Range range) {
        RangeRequest.Builder request =
                RangeRequest.newBuilder()
                        .setKey(bytes(range.key()))
                        .setRangeEnd(bytes(range.end()))
                        .setLimit(range.limit())
                        .setRevision(range.revision())
                        .setMaxCreateRevision(range.createRevisionMax());
        return switch (range.order()) {
            case BY_KEY -> request.build();
            case OLDEST_FIRST ->
                    request.setSortTarget(SortTarget.CREATE).setSortOrder(SortOrder.ASCEND).build();
            case NEWEST_FIRST ->
                    request.setSortTarget(SortTarget.CREATE)
                            .setSortOrder(SortOrder.DESCEND)
                            .build();
        };
    }

    static WatchRequest watch(Range range, long fromRevision) {
        return WatchRequest.newBuilder()
                .setCreateRequest(
                        WatchCreateRequest.newBuilder()
                                .setKey(bytes(range.key()))
                                .setRangeEnd(bytes(range.end()))
                                .setStartRevision(fromRevision))
                .build();
    }

    private static RequestOp operation(Operation operation) {
        RequestOp.Builder request = RequestOp.newBuilder();
        if (operation instanceof Put put) {
            request.setRequestPut(
                    PutRequest.newBuilder()
                            .setKey(bytes(put.key()))
                            .setValue(bytes(put.value()))
                            .setLease(put.lease()));
        } else if (operation instanceof Delete delete) {
            request.setRequestDeleteRange(
                    DeleteRangeRequest.newBuilder()
                            .setKey(bytes(delete.key()))
                            .setRangeEnd(bytes(delete.end())));
        } else if (operation instanceof Range range) {
            request.setRequestRange(range(range));
        } else if (operation instanceof Txn txn) {
            request.setRequestTxn(txn(txn));
        }
        return request.build();
    }

    private static Compare compare(Condition condition) {
        Compare.Builder compare =
                Compare.newBuilder()
                        .setKey(bytes(condition.key()))
                        .setRangeEnd(bytes(condition.end()))
                        .setResult(CompareResult.EQUAL);
        return switch (condition.field()) {
            case CREATE_REVISION ->
                    compare.setTarget(CompareTarget.CREATE)
                            .setCreateRevision(condition.number())
                            .build();
            case MOD_REVISION ->
                    compare.setTarget(CompareTarget.MOD).setModRevision(condition.number()).build();
            case VERSION ->
                    compare.setTarget(CompareTarget.VERSION).setVersion(condition.number()).build();
            case VALUE ->
                    compare.setTarget(CompareTarget.VALUE)
                            .setValue(bytes(condition.value()))
                            .build();
        };
    }

    private static ByteString bytes(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.toByteArray());
    }
}
