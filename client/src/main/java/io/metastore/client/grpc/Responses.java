package io.metastore.client.grpc;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.metastore.api.admin.SearchResponse;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.client.kv.Answer;
import io.metastore.client.kv.Bytes;
import io.metastore.client.kv.DeleteAnswer;
import io.metastore.client.kv.KeyEvent;
import io.metastore.client.kv.KeyValue;
import io.metastore.client.kv.MetaStoreException;
import io.metastore.client.kv.PutAnswer;
import io.metastore.client.kv.RangeAnswer;
import io.metastore.client.kv.SearchAnswer;
import io.metastore.client.kv.TxnAnswer;
import java.util.List;

/** Converts messages to responses. */
final class Responses {
    private Responses() {}

    /** The responses in a transaction have no revision of their own, but that of the whole. */
    static TxnAnswer txn(TxnResponse response, long revision) {
        return new TxnAnswer(
                revision,
                response.getSucceeded(),
                response.getResponsesList().stream()
                        .map(operation -> operation(operation, revision))
                        .toList());
    }

    static RangeAnswer range(RangeResponse response, long revision) {
        return new RangeAnswer(
                revision,
                response.getKvsList().stream().map(Responses::keyValue).toList(),
                response.getMore());
    }

    static SearchAnswer search(List<SearchResponse> pages) {
        SearchResponse worst =
                pages.stream()
                        .filter(page -> page.getIndex().isEmpty())
                        .findFirst()
                        .orElse(pages.get(0));
        return new SearchAnswer(
                worst.getRevision(),
                pages.stream()
                        .flatMap(page -> page.getHitsList().stream())
                        .map(hit -> new SearchAnswer.Hit(keyValue(hit.getKv()), hit.getFields()))
                        .toList(),
                worst.getIndex(),
                worst.getScanReason(),
                pages.stream().mapToLong(page -> page.getEncrypted() + page.getUnreadable()).sum(),
                pages.stream().mapToLong(SearchResponse::getWithUnknownFields).sum());
    }

    static List<KeyEvent> events(WatchResponse response) {
        return response.getEventsList().stream()
                .map(
                        event ->
                                new KeyEvent(
                                        keyValue(event.getKv()),
                                        event.getType() == EventType.DELETE))
                .toList();
    }

    static MetaStoreException failure(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        String text = status.getDescription();
        return new MetaStoreException(
                status.getCode().name(), text == null ? status.getCode().name() : text, failure);
    }

    private static Answer operation(ResponseOp operation, long revision) {
        return switch (operation.getResponseCase()) {
            case RESPONSE_RANGE -> range(operation.getResponseRange(), revision);
            case RESPONSE_DELETE_RANGE ->
                    new DeleteAnswer(revision, operation.getResponseDeleteRange().getDeleted());
            case RESPONSE_TXN -> txn(operation.getResponseTxn(), revision);
            case RESPONSE_PUT, RESPONSE_NOT_SET -> new PutAnswer(revision);
        };
    }

    private static KeyValue keyValue(io.metastore.api.mvccpb.KeyValue kv) {
        return new KeyValue(
                bytes(kv.getKey()),
                bytes(kv.getValue()),
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion(),
                kv.getLease());
    }

    private static Bytes bytes(ByteString bytes) {
        return Bytes.of(bytes.toByteArray());
    }
}
