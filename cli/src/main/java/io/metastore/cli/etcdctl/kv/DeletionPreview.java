package io.metastore.cli.etcdctl.kv;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.cli.command.Client;
import io.metastore.cli.output.GoQuote;

/**
 * The keys that a request would delete.
 *
 * @param first the first key; empty if there is none
 */
record DeletionPreview(long count, ByteString first, ByteString last) {
    static DeletionPreview of(Client client, DeleteRangeRequest request) {
        RangeRequest.Builder range =
                RangeRequest.newBuilder()
                        .setKey(request.getKey())
                        .setRangeEnd(request.getRangeEnd())
                        .setKeysOnly(true)
                        .setLimit(1);
        RangeResponse start = client.stub(KVGrpc::newBlockingStub).range(range.build());
        if (start.getKvsCount() == 0) {
            return new DeletionPreview(0, ByteString.EMPTY, ByteString.EMPTY);
        }
        range.setSortOrder(SortOrder.DESCEND).setRevision(start.getHeader().getRevision());
        RangeResponse end = client.stub(KVGrpc::newBlockingStub).range(range.build());
        return new DeletionPreview(
                start.getCount(), start.getKvs(0).getKey(), end.getKvs(0).getKey());
    }

    @Override
    public String toString() {
        if (count <= 1) {
            return count == 0 ? "no keys" : "1 key: " + GoQuote.of(first);
        }
        return "%d keys, from %s to %s".formatted(count, GoQuote.of(first), GoQuote.of(last));
    }
}
