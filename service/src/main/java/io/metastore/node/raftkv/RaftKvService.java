package io.metastore.node.raftkv;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.raftkv.DeleteRequest;
import io.metastore.api.raftkv.DeleteResponse;
import io.metastore.api.raftkv.GetClusterStatusRequest;
import io.metastore.api.raftkv.GetClusterStatusResponse;
import io.metastore.api.raftkv.GetNodeInfoRequest;
import io.metastore.api.raftkv.GetNodeInfoResponse;
import io.metastore.api.raftkv.GetRequest;
import io.metastore.api.raftkv.GetResponse;
import io.metastore.api.raftkv.PutRequest;
import io.metastore.api.raftkv.PutResponse;
import io.metastore.api.raftkv.ScanRequest;
import io.metastore.api.raftkv.ScanResponse;
import io.metastore.node.access.Caller;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.browse.LevelRequest;
import io.metastore.node.browse.ReadPoint;
import io.metastore.node.kv.KvService;
import io.metastore.node.kv.RepeatableWrites;
import io.metastore.node.kv.RepeatableWrites.Answer;
import io.metastore.node.kv.RequestId;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The calls of {@code raftkv.v1.RaftKVService}. Any thread. */
public final class RaftKvService {
    private static final int SCAN_LIMIT = 100;

    private final KvService kv;
    private final RepeatableWrites writes;
    private final BrowseService browsing;
    private final NodeFacts facts;

    public RaftKvService(
            KvService kv, RepeatableWrites writes, BrowseService browsing, NodeFacts facts) {
        this.kv = kv;
        this.writes = writes;
        this.browsing = browsing;
        this.facts = facts;
    }

    public CompletionStage<PutResponse> put(PutRequest request, Caller caller) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(request.getKey())
                .setValue(request.getValue());
        return write(txn.build(), request.getId(), caller)
                .thenApply(
                        answer ->
                                PutResponse.newBuilder()
                                        .setRevision(answer.response().getHeader().getRevision())
                                        .setRepeated(answer.repeated())
                                        .setRememberedSeconds(answer.rememberedSeconds())
                                        .build());
    }

    public CompletionStage<DeleteResponse> delete(DeleteRequest request, Caller caller) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(request.getKey());
        return write(txn.build(), request.getId(), caller).thenApply(RaftKvService::deleted);
    }

    private static DeleteResponse deleted(Answer answer) {
        long keys = answer.response().getResponses(0).getResponseDeleteRange().getDeleted();
        return DeleteResponse.newBuilder()
                .setRevision(answer.response().getHeader().getRevision())
                .setDeleted(keys > 0)
                .setRepeated(answer.repeated())
                .setRememberedSeconds(answer.rememberedSeconds())
                .build();
    }

    private CompletionStage<Answer> write(
            TxnRequest txn, io.metastore.api.raftkv.RequestId id, Caller caller) {
        if (id.getRequestId().isEmpty()) {
            return kv.txn(txn, caller).thenApply(Answer::of);
        }
        RequestId named = new RequestId(id.getClientId(), id.getRequestId(), txn.toByteString());
        return writes.txn(txn, named, caller);
    }

    public CompletionStage<GetResponse> get(GetRequest request, Caller caller) {
        RangeRequest range =
                RangeRequest.newBuilder()
                        .setKey(request.getKey())
                        .setSerializable(request.getSerializable())
                        .build();
        return kv.range(range, caller)
                .thenApply(
                        response -> {
                            GetResponse.Builder answer = GetResponse.newBuilder();
                            for (var version : response.getKvsList()) {
                                long second = browsing.secondOf(version.getModRevision());
                                answer.setKv(
                                        ScanPages.kv(version).toBuilder().setTimestamp(second));
                            }
                            return answer.setRevision(response.getHeader().getRevision()).build();
                        });
    }

    public CompletionStage<ScanResponse> scan(ScanRequest request, Caller caller) {
        LevelRequest level =
                new LevelRequest(
                        request.getPrefix(),
                        ByteString.EMPTY,
                        request.getNext().getKey(),
                        request.getLimit() <= 0 ? SCAN_LIMIT : request.getLimit(),
                        !request.getKeysOnly(),
                        new ReadPoint(request.getNext().getRevision(), request.getSerializable()));
        return browsing.children(level, caller)
                .thenApply(ScanPages::response)
                .thenCompose(page -> dated(page, caller));
    }

    private CompletionStage<ScanResponse> dated(ScanResponse page, Caller caller) {
        List<Long> revisions = page.getKvsList().stream().map(key -> key.getModRevision()).toList();
        return browsing.secondsOf(revisions, caller)
                .thenApply(
                        seconds -> {
                            ScanResponse.Builder dated = page.toBuilder();
                            for (int i = 0; i < seconds.size(); i++) {
                                dated.getKvsBuilder(i).setTimestamp(seconds.get(i));
                            }
                            return dated.build();
                        });
    }

    public CompletionStage<GetClusterStatusResponse> clusterStatus(
            GetClusterStatusRequest request, Caller caller) {
        return facts.clusterStatus(caller);
    }

    public CompletionStage<GetNodeInfoResponse> nodeInfo(
            GetNodeInfoRequest request, Caller caller) {
        return facts.nodeInfo(caller);
    }
}
