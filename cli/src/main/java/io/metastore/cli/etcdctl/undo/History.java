package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.KeyPages;
import io.metastore.cli.etcdctl.kv.KeyRange;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.etcdctl.kv.WatchStream;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** What a cluster still knows about the past of a prefix. */
final class History {
    /** The first stretch that is read. Each further one is four times as long. */
    private static final long FIRST_REVISIONS = 5_000;

    private final Invocation call;
    private final KeyRange range;

    History(Invocation call, ByteString prefix) {
        this.call = call;
        this.range = KeyRange.prefix(prefix);
    }

    Iterator<KeyValue> keys(long revision) {
        return new KeyPages(call.client(), range, revision, false);
    }

    /** Why a revision cannot be read; empty if it can. */
    String obstacle(long revision) {
        try {
            var unused = probe(revision);
            return "";
        } catch (StatusRuntimeException e) {
            String reason = e.getStatus().getDescription();
            if (EtcdError.COMPACTED.message().equals(reason)) {
                return "revision %d has been compacted".formatted(revision);
            }
            if (EtcdError.FUTURE_REVISION.message().equals(reason)) {
                return "the cluster has only reached revision " + probe(0);
            }
            throw e;
        }
    }

    /** Reads at a revision, and returns the current one. */
    private long probe(long revision) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(range.key())
                        .setRevision(revision)
                        .setCountOnly(true);
        return call.kv().range(request.build()).getHeader().getRevision();
    }

    /**
     * Reads backwards until the list is full.
     *
     * @return the compact revision if it has got there, or else 0
     */
    long readLatest(LatestChanges list) {
        long compacted = 0;
        long to = probe(0);
        for (long length = FIRST_REVISIONS; to > Math.max(1, compacted) && !list.isFull(); ) {
            long from = Math.max(Math.max(1, compacted) + 1, to - length + 1);
            // The revision before a change must be readable, too.
            long found =
                    read(
                            from - 1,
                            to,
                            event -> {
                                if (event.getKv().getModRevision() >= from) {
                                    list.add(event, 0);
                                }
                            });
            if (found > 0) {
                compacted = found;
            } else {
                list.date(revisions -> TimeFlags.secondsOf(call, revisions).orElse(List.of()));

                to = from - 1;
                length *= 4;
            }
        }
        return list.isFull() ? 0 : compacted;
    }

    private long read(long from, long to, Consumer<Event> events) {
        var watcher =
                WatchCreateRequest.newBuilder()
                        .setKey(range.key())
                        .setRangeEnd(range.end())
                        .setStartRevision(from);
        return WatchStream.readPast(
                call.client(), watcher.build(), to, some -> some.forEach(events));
    }

    /** Whoever types the time of a deletion into {@code --at} gets the keys after it. */
    void noteDeletionsInSecond(long revision) {
        if (!call.arguments().isGiven(TimeFlags.AT)) {
            return;
        }
        long before =
                TimeFlags.ask(call, TimeFlags.time(call, TimeFlags.AT, true), false).getRevision();
        var first = new AtomicLong();
        if (before > 0 && before < revision) {
            var unused =
                    read(
                            before + 1,
                            revision,
                            event -> {
                                if (event.getType() == Event.EventType.DELETE) {
                                    first.compareAndSet(0, event.getKv().getModRevision());
                                }
                            });
        }
        if (first.get() > 0) {
            call.terminal()
                    .alert(
                            "Keys were deleted in that very second, and --at includes that. To get them back, use --before "
                                    + first);
        }
    }
}
