package io.metastore.watch;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.mvcc.row.KeyRange;

/**
 * The options of a watcher.
 *
 * @param range the keys
 * @param startRevision the first revision; 0 for the next one
 * @param prevKv whether events include the previous version
 * @param puts whether to report puts
 * @param deletes whether to report deletions
 * @param progressNotify whether to send progress notifications
 * @param fragment whether large responses may be split
 */
record WatcherSpec(
        KeyRange range,
        long startRevision,
        boolean prevKv,
        boolean puts,
        boolean deletes,
        boolean progressNotify,
        boolean fragment) {
    private static final ByteString SMALLEST_KEY = ByteString.copyFrom(new byte[1]);

    /** The limit on the number of watchers allows for keys of this size. */
    private static final int USUAL_KEY_BYTES = 512;

    /** What its keys take beyond the usual. */
    static long keyBytes(KeyRange range) {
        // The index has a copy.
        return 2L
                * Math.max(
                        0,
                        range.from().length
                                + (range.to() == null ? 0 : range.to().length)
                                - USUAL_KEY_BYTES);
    }

    static WatcherSpec of(WatchCreateRequest request) {
        return new WatcherSpec(
                rangeOf(request),
                request.getStartRevision(),
                request.getPrevKv(),
                !request.getFiltersList().contains(FilterType.NOPUT),
                !request.getFiltersList().contains(FilterType.NODELETE),
                request.getProgressNotify(),
                request.getFragment());
    }

    boolean wants(EventType type) {
        return type == EventType.DELETE ? deletes : puts;
    }

    /** The range of keys to watch; as in etcd, an empty key stands for the smallest one. */
    static KeyRange rangeOf(WatchCreateRequest request) {
        ByteString key = request.getKey().isEmpty() ? SMALLEST_KEY : request.getKey();
        return KeyRange.of(key, request.getRangeEnd());
    }
}
