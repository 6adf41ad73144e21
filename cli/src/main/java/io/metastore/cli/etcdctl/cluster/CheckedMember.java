package io.metastore.cli.etcdctl.cluster;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.cli.command.Client;
import io.metastore.cli.etcdctl.cluster.Observations.Request;
import io.metastore.cli.etcdctl.kv.KeyRange;
import io.metastore.cli.etcdctl.kv.WatchStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * The clients of one member during a check of consistency. Each method runs in a thread of its own.
 */
final class CheckedMember {
    private static final int KEYS = 8;
    private static final long POLL_MILLIS = 100;

    private final String name;
    private final Client client;
    private final KeyRange range;
    private final Observations seen;
    private final List<String> keys;
    private volatile long watchedUpTo;

    /**
     * @param start the revision before the first write
     */
    CheckedMember(String name, Client client, KeyRange range, Observations seen, long start) {
        this.name = name;
        this.client = client;
        this.range = range;
        this.seen = seen;
        this.watchedUpTo = start;
        this.keys = IntStream.range(0, KEYS).mapToObj(i -> range.key().toStringUtf8() + i).toList();
    }

    String name() {
        return name;
    }

    boolean hasWatched(long revision) {
        return watchedUpTo >= revision;
    }

    /** Sends requests until a time. */
    void work(long endNanos, long pauseNanos) {
        var random = ThreadLocalRandom.current();
        while (System.nanoTime() - endNanos < 0 && !Thread.currentThread().isInterrupted()) {
            String key = keys.get(random.nextInt(KEYS));
            try {
                switch (random.nextInt(10)) {
                    case 0 -> delete(key);
                    case 1, 2, 3, 4 -> {
                        var _ = put(key);
                    }
                    case 5, 6 -> read(range, keys);
                    default ->
                            read(
                                    new KeyRange(ByteString.copyFromUtf8(key), ByteString.EMPTY),
                                    List.of(key));
                }
            } catch (StatusRuntimeException unknown) {
                seen.failed();
            }
            LockSupport.parkNanos(random.nextLong(2 * pauseNanos + 1));
        }
    }

    /** Returns the revision of a write after all others. */
    long finish() {
        return put(keys.get(0));
    }

    private long put(String key) {
        String value = seen.nextValue();
        long floor = seen.highest();
        var request =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value));
        long revision =
                client.stub(KVGrpc::newBlockingStub).put(request.build()).getHeader().getRevision();
        seen.add(new Request(name, true, floor, revision, List.of(), Map.of(key, value)));
        return revision;
    }

    /** One that finds nothing is a read. */
    private void delete(String key) {
        long floor = seen.highest();
        var request = DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        var response = client.stub(KVGrpc::newBlockingStub).deleteRange(request);
        boolean deleted = response.getDeleted() > 0;
        long revision = response.getHeader().getRevision();
        seen.add(new Request(name, deleted, floor, revision, List.of(key), Map.of(key, "")));
    }

    private void read(KeyRange wanted, List<String> covered) {
        long floor = seen.highest();
        var response = client.stub(KVGrpc::newBlockingStub).range(wanted.read().build());
        Map<String, String> values = new HashMap<>();
        for (var found : response.getKvsList()) {
            values.put(found.getKey().toStringUtf8(), found.getValue().toStringUtf8());
        }
        long revision = response.getHeader().getRevision();
        seen.add(new Request(name, false, floor, revision, covered, values));
    }

    /** Watches until the thread is interrupted, or the member cancels the watcher. */
    void watch() {
        var watcher = range.watch().setStartRevision(watchedUpTo + 1);
        WatchStream.follow(
                () -> client,
                watcher.build(),
                response -> {
                    response.getEventsList().forEach(event -> seen.watched(name, event));
                    watchedUpTo = Math.max(watchedUpTo, WatchStream.completeUpTo(response));
                },
                lost -> {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
                    return !Thread.currentThread().isInterrupted();
                });
    }
}
