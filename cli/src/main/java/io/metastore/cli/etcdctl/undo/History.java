package io.metastore.cli.etcdctl.undo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.KeyRange;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.etcdctl.kv.WatchStream;
import io.metastore.cli.etcdctl.versions.ForcedStart;
import io.metastore.cli.output.GoQuote;
import java.io.IOException;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a cluster still knows about the past of a prefix, and its backup about the time before. */
final class History {
    /** The first stretch that is read. Each further one is four times as long. */
    private static final long FIRST_REVISIONS = 5_000;

    private final Invocation call;
    private final KeyRange range;
    private final @Nullable Backups backups;

    History(Invocation call, ByteString prefix, @Nullable Backups backups) {
        this.call = call;
        this.range = KeyRange.prefix(prefix);
        this.backups = backups;
    }

    /** With 0, the present. */
    Past at(long revision) {
        return new ClusterKeys(call, revision);
    }

    /** The current revision, however long it is read. */
    Past current() {
        return at(currentRevision());
    }

    long currentRevision() {
        return probe(0);
    }

    /** When Kubernetes last began to delete an object, up to a revision; 0 if that is not known. */
    long deletionBegan(ByteString key, long upTo) {
        var list = new LatestChanges(LatestChanges.LIMIT_MAX, null);
        long compacted = new History(call, key, null).readLatest(list);
        long began = list.lastBeginning(key, upTo);
        if (compacted == 0
                || (began > 0 && at(began - 1).get(key).filter(Namespace::isMarked).isEmpty())) {
            return began;
        }
        if (backups == null) {
            return 0;
        }
        backups.readLatest(call, key, compacted, list);
        return list.lastBeginning(key, upTo);
    }

    String explainMark(KeyValue object) {
        long began = deletionBegan(object.getKey(), object.getModRevision());
        return "Kubernetes was already deleting %s then, and would delete it again. %s"
                .formatted(
                        GoQuote.of(object.getKey()),
                        began > 0
                                ? "To keep it, use --before " + began
                                : "It began before the oldest known change. " + backupAdvice());
    }

    /** Names the backups whose agents report to the cluster. */
    String backupAdvice() {
        if (backups != null) {
            return "A higher --limit reads more of the backup.";
        }
        var advice = new StringJoiner("\n");
        advice.setEmptyValue("If there is a continuous backup, add --backup LOCATION.");
        for (JsonNode report : reports()) {
            String location = report.path("location").asText();
            advice.add(
                    "A continuous backup has the changes since %s: %s"
                            .formatted(
                                    report.path("oldest").asText("its start"),
                                    location.isEmpty()
                                            ? "ask the cluster's administrator"
                                            : "add --backup " + location));
        }
        return advice + ForcedStart.advice(call).map(text -> "\n" + text).orElse("");
    }

    private Iterable<JsonNode> reports() {
        for (String endpoint : call.endpoints()) {
            try {
                String page = call.page(endpoint, "/api/v1/recent/backups");
                return new ObjectMapper().readTree(page).at("/data/items");
            } catch (IOException untold) {
                // It is etcd or down, or the user may not know.
            }
        }
        return List.of();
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
