package io.metastore.rest.list;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.node.access.Caller;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.browse.Level;
import io.metastore.node.browse.LevelEntry;
import io.metastore.node.browse.LevelRequest;
import io.metastore.node.browse.ReadPoint;
import io.metastore.node.kv.KvService;
import io.metastore.node.kv.Listing;
import io.metastore.node.runtime.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads one page of a list. Any thread. */
final class PageReader {
    private final BrowseService browse;
    private final KvService kv;

    private final long bytesMax;

    PageReader(BrowseService browse, KvService kv, long bytesMax) {
        this.bytesMax = bytesMax;
        this.browse = browse;
        this.kv = kv;
    }

    CompletionStage<Level> read(ListRequest request, Caller caller) {
        CompletionStage<Level> page =
                request.descending() ? descending(request, caller) : ascending(request, caller);
        long minRevision = request.at().minRevision();
        return minRevision == 0
                ? page
                : page.thenApply(
                        read -> {
                            if (read.revision() < minRevision) {
                                throw EtcdError.FUTURE_REVISION.exception();
                            }
                            return read;
                        });
    }

    private CompletionStage<Level> ascending(ListRequest request, Caller caller) {
        ByteString from = request.position().from();
        LevelRequest level =
                new LevelRequest(
                        commonPrefix(request),
                        request.delimiter(),
                        from.isEmpty() ? request.range().key() : from,
                        request.limit(),
                        request.shown().values(),
                        new ReadPoint(request.revision(), request.at().serializable()),
                        bytesMax);
        return browse.children(level, caller)
                .thenApply(page -> request.range().prefix() == null ? cut(request, page) : page);
    }

    /** All keys between two others begin with what those have in common. */
    private static ByteString commonPrefix(ListRequest request) {
        ByteString prefix = request.range().prefix();
        if (prefix != null) {
            return prefix;
        }
        if (request.range().isOpen()) {
            return ByteString.EMPTY;
        }
        ByteString first = request.range().key();
        ByteString end = request.range().end();
        int common = 0;
        while (common < Math.min(first.size(), end.size())
                && first.byteAt(common) == end.byteAt(common)) {
            common++;
        }
        return first.substring(0, common);
    }

    /** Removes what lies behind the range. */
    private static Level cut(ListRequest request, Level page) {
        List<LevelEntry> inside = new ArrayList<>();
        for (LevelEntry entry : page.entries()) {
            if (entry instanceof LevelEntry.Key key
                    && request.range().endsBefore(key.version().getKey())) {
                return new Level(page.revision(), inside, null, page.restricted());
            }
            inside.add(entry);
        }
        ByteString next = page.next();
        boolean ended = next != null && request.range().endsBefore(next);
        return ended ? new Level(page.revision(), inside, null, page.restricted()) : page;
    }

    private CompletionStage<Level> descending(ListRequest request, Caller caller) {
        ByteString before = request.position().from();
        RangeRequest range =
                RangeRequest.newBuilder()
                        .setKey(request.range().key())
                        .setRangeEnd(before.isEmpty() ? request.range().end() : before)
                        .setSortOrder(SortOrder.DESCEND)
                        .setLimit(request.limit())
                        .setRevision(request.revision())
                        .setSerializable(request.at().serializable())
                        .build();
        if (bytesMax <= Lines.PIECE_BYTES) {
            return kv.list(range, caller).thenApply(piece -> page(request, shortened(piece)));
        }
        return kv.range(range, caller)
                .exceptionallyCompose(
                        failure ->
                                Failures.is(failure, EtcdError.ANSWER_TOO_LARGE)
                                        ? kv.list(range, caller).thenApply(PageReader::shortened)
                                        : CompletableFuture.failedFuture(failure))
                .thenApply(response -> page(request, response));
    }

    /** A page of an export, or one that does not fit into memory, ends with its first piece. */
    private static RangeResponse shortened(Listing<RangeResponse> page) {
        page.discard();
        return page.tail() == null ? page.head() : page.head().toBuilder().setMore(true).build();
    }

    private static Level page(ListRequest request, RangeResponse response) {
        List<LevelEntry> entries = new ArrayList<>();
        for (KeyValue version : response.getKvsList()) {
            KeyValue shown =
                    request.shown().values() ? version : version.toBuilder().clearValue().build();
            entries.add(new LevelEntry.Key(shown, version.getValue().size()));
        }
        long revision = request.revision();
        return new Level(
                revision == 0 ? response.getHeader().getRevision() : revision,
                entries,
                response.getMore() ? response.getKvs(response.getKvsCount() - 1).getKey() : null,
                false);
    }
}
