package io.metastore.cli.etcdctl.versions;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.KeyPages;
import io.metastore.cli.etcdctl.kv.KeyRange;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.etcdctl.kv.WatchStream;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.output.LineAnswer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the changes of some keys, the oldest first: those of the backup, and then those that
 * only the cluster has yet. It may begin before its span. It keeps the latest value of each of
 * these keys. Used once, by one thread.
 */
public final class VersionReader {
    /**
     * The changes after one revision and up to another are not known. The first is 0 at the
     * beginning.
     */
    private record Gap(long after, long upTo) {}

    private final Invocation call;
    private final KeyChoice keys;
    private final VersionSpan span;
    private final Consumer<KeyChange> changes;
    private final Map<ByteString, KeyValue> latest = new LinkedHashMap<>();
    private final List<Gap> gaps = new ArrayList<>();
    private long reached;

    /** The oldest revision that the cluster can read. */
    private long readable;

    private boolean withCluster = true;
    private boolean clusterHasTimes;
    private boolean damaged;

    public VersionReader(
            Invocation call, KeyChoice keys, VersionSpan span, Consumer<KeyChange> changes) {
        this.call = call;
        this.keys = keys;
        this.span = span;
        this.changes = changes;
    }

    /** Reads the backup only for what the cluster has compacted. */
    public void read(@Nullable BackupVersions backup) {
        read(backup, /* dated= */ false);
    }

    /** With {@code dated}, it also reads the backup for the times that etcd lacks. */
    public void read(@Nullable BackupVersions backup, boolean dated) {
        readable = oldestRevision();
        clusterHasTimes = TimeFlags.secondsOf(call, List.of(readable)).isPresent();
        boolean lacking = readable > Math.max(1, span.after()) || (dated && !clusterHasTimes);
        if (backup != null && (lacking || call.arguments().isGiven("timeline"))) {
            backup.readVersions(call, this);
        }
        if (withCluster) {
            readCluster(Math.min(span.to(), currentRevision()));
        }
    }

    /** Tells the user which changes are missing, and returns the exit code. */
    public int reportGaps() {
        for (Gap gap : gaps) {
            String advice =
                    call.arguments().text("backup").isEmpty()
                            ? "are compacted. If there is a continuous backup, add --backup LOCATION"
                            : "are neither in the backup nor in the history";
            call.note(
                    "The changes %s revision %d %s."
                            .formatted(
                                    gap.after == 0
                                            ? "up to"
                                            : "from revision %d to".formatted(gap.after + 1),
                                    gap.upTo,
                                    advice));
            if (call.output().isJson()) {
                Map<String, Long> fields =
                        new TreeMap<>(Map.of("after", gap.after, "compactRevision", gap.upTo));
                call.print(new LineAnswer("", ByteString.EMPTY, Map.of("incomplete", fields)));
            }
        }
        if (!gaps.isEmpty()) {
            ForcedStart.advice(call).ifPresent(call::note);
        }
        return damaged ? ExitCode.FAILURE : ExitCode.OK;
    }

    /** The last revision whose keys are known. */
    public long reached() {
        return reached;
    }

    /** False after {@link #leaveClusterOut}. */
    public boolean includesCluster() {
        return withCluster;
    }

    public boolean clusterHasTimes() {
        return clusterHasTimes;
    }

    public VersionSpan span() {
        return span;
    }

    public boolean wants(ByteString key) {
        return keys.wanted().test(key);
    }

    public long currentRevision() {
        return probe(0);
    }

    /** For a backup whose revisions the cluster does not continue. */
    public void leaveClusterOut() {
        withCluster = false;
        call.terminal()
                .alert(
                        "Only the backup is read, because it is of another cluster or tenant, or of this one before it was restored.");
    }

    /**
     * Adds the keys of a backup's base.
     *
     * @param beforeSpan whether the changes before it are of no interest
     */
    public void addBase(long revision, Collection<KeyValue> state, boolean beforeSpan) {
        if (!beforeSpan && withCluster && readable < revision) {
            readCluster(revision);
        }
        jumpTo(revision, state, beforeSpan);
    }

    /**
     * Adds all further changes up to a revision. The cluster's own times are preferred to the given
     * second.
     */
    public void addChanges(long revision, List<Event> events, long second) {
        List<Event> wanted =
                events.stream()
                        .filter(
                                event ->
                                        event.getKv().getModRevision() <= span.to()
                                                && wants(event.getKv().getKey()))
                        .toList();
        List<Long> revisions =
                wanted.stream().map(event -> event.getKv().getModRevision()).toList();
        List<Long> seconds =
                withCluster && clusterHasTimes && revision > readable
                        ? TimeFlags.secondsOf(call, revisions).orElse(List.of())
                        : List.of();
        for (int i = 0; i < wanted.size(); i++) {
            KeyValue version = wanted.get(i).getKv();
            boolean put = wanted.get(i).getType() == Event.EventType.PUT;
            KeyValue before =
                    put ? latest.put(version.getKey(), version) : latest.remove(version.getKey());
            long time = seconds.isEmpty() || seconds.get(i) == 0 ? second : seconds.get(i);
            if (put || before != null) {
                changes.accept(
                        new KeyChange(
                                before,
                                put ? version : null,
                                revisions.get(i),
                                time,
                                revisions.get(i) - 1));
            }
        }
        reached = Math.max(reached, Math.min(revision, span.to()));
    }

    public void addDamage(String message) {
        damaged = true;
        call.terminal().alert(message + "; see backup verify");
    }

    private void readCluster(long to) {
        while (reached < to) {
            // Kubernetes may have compacted while the backup was read.
            readable = oldestRevision();
            if (readable > to) {
                gaps.add(new Gap(reached, to));
                return;
            }
            if (reached < readable) {
                long first = Math.max(readable, Math.min(span.after(), to));
                jumpTo(first, stateAt(first), first <= Math.max(1, span.after()));
            }
            var watcher = keys.range().watch().setStartRevision(reached + 1).build();
            if (reached < to
                    && WatchStream.readPast(call.client(), watcher, to, this::addWatched) == 0) {
                reached = to;
            }
        }
    }

    private void addWatched(List<Event> events) {
        if (!events.isEmpty()) {
            addChanges(events.get(events.size() - 1).getKv().getModRevision(), events, 0);
        }
    }

    /** Passes on how a state differs from the last known one. */
    private void jumpTo(long revision, Collection<KeyValue> state, boolean beforeSpan) {
        if (revision <= reached) {
            return;
        }
        if (!beforeSpan && revision > 1) {
            gaps.add(new Gap(reached, revision));
        }
        Map<ByteString, KeyValue> earlier = new LinkedHashMap<>(latest);
        latest.clear();
        for (KeyValue version :
                state.stream()
                        .sorted(Comparator.comparingLong(KeyValue::getModRevision))
                        .toList()) {
            latest.put(version.getKey(), version);
            KeyValue before = earlier.remove(version.getKey());
            if (version.getModRevision() > reached) {
                changes.accept(
                        new KeyChange(before, version, version.getModRevision(), 0, reached));
            }
        }
        earlier.values()
                .forEach(gone -> changes.accept(new KeyChange(gone, null, revision, 0, reached)));
        reached = revision;
    }

    /**
     * Lists the names first, and then reads each run of wanted keys, so that no other values are
     * sent.
     */
    private List<KeyValue> stateAt(long revision) {
        List<KeyValue> state = new ArrayList<>();
        Consumer<KeyRange> fetch =
                run ->
                        new KeyPages(call.client(), run, revision, false)
                                .forEachRemaining(state::add);
        ByteString first = null;
        for (var names = new KeyPages(call.client(), keys.range(), revision, true);
                names.hasNext(); ) {
            ByteString key = names.next().getKey();
            if (wants(key)) {
                first = first == null ? key : first;
            } else if (first != null) {
                fetch.accept(new KeyRange(first, key));
                first = null;
            }
        }
        if (first != null) {
            fetch.accept(new KeyRange(first, keys.range().end()));
        }
        return state;
    }

    private long oldestRevision() {
        try {
            var unused = probe(1);
            return 1;
        } catch (StatusRuntimeException e) {
            if (!EtcdError.COMPACTED.message().equals(e.getStatus().getDescription())) {
                throw e;
            }
            // In etcd, only a refused watcher learns the compact revision.
            return WatchStream.readPast(
                    call.client(),
                    keys.range().watch().setStartRevision(1).build(),
                    1,
                    events -> {});
        }
    }

    private long probe(long revision) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(keys.range().key())
                        .setRevision(revision)
                        .setCountOnly(true);
        return call.kv().range(request.build()).getHeader().getRevision();
    }
}
