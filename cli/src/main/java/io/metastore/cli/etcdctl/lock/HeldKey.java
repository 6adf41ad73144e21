package io.metastore.cli.etcdctl.lock;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.cli.etcdctl.command.Client;
import io.metastore.cli.etcdctl.kv.WatchStream;

/**
 * The key that stands for a lock or a leadership. If somebody deletes it, the next client is the
 * owner, although the lease still exists.
 */
record HeldKey(Client client, ByteString key) {
    private static final long RETRY_MILLIS = 500;

    /** Returns as soon as the key is gone. */
    void awaitEnd() throws InterruptedException {
        while (true) {
            try {
                if (isGone()) {
                    return;
                }
            } catch (StatusRuntimeException failed) {
                // Only the lease tells how long the key exists without a connection.
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    /** Watches the key. Returns false if the watcher has ended early. */
    private boolean isGone() {
        var range = RangeRequest.newBuilder().setKey(key).setKeysOnly(true).build();
        var current = client.stub(KVGrpc::newBlockingStub).range(range);
        if (current.getKvsCount() == 0) {
            return true;
        }
        var watcher =
                WatchCreateRequest.newBuilder()
                        .setKey(key)
                        .setStartRevision(current.getHeader().getRevision() + 1)
                        .addFilters(FilterType.NOPUT)
                        .build();
        try (WatchStream stream = new WatchStream(client, watcher)) {
            while (true) {
                WatchResponse response = stream.next();
                if (response.getEventsCount() > 0 || response.getCanceled()) {
                    return response.getEventsCount() > 0;
                }
            }
        }
    }
}
