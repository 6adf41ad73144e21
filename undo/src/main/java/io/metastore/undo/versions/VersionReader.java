package io.metastore.undo.versions;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.input.Range;
import io.metastore.undo.store.NoStore;
import io.metastore.undo.store.Store;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    public record Gap(long after, long upTo) {}

    private final Store store;
    private final KeyChoice keys;
    private final VersionSpan span;
    private final Consumer<KeyChange> changes;
    private final Map<ByteString, KeyValue> latest = new LinkedHashMap<>();
    private final List<Gap> gaps = new ArrayList<>();
    private long reached;

    /** The oldest revision that the cluster can read. */
    private long readable;

    private boolean withCluster;
    private boolean lacking;
    private boolean clusterHasTimes;
    private boolean damaged;

    public VersionReader(
            Store store, KeyChoice keys, VersionSpan span, Consumer<KeyChange> changes) {
        this.store = store;
        this.keys = keys;
        this.span = span;
        this.changes = changes;
        withCluster = !(store instanceof NoStore);
    }

    /** A continuous backup. */
    public interface Backup {
        /** Adds the bases and changes that a reader's span needs, the oldest first. */
        void readVersions(VersionReader reader);

        /** Whether one of its timelines is asked for, which the cluster need not continue. */
        boolean isTimelineChosen();

        /** When the timeline that it reads begins. */
        long firstSecond();
    }

    /**
     * Reads the backup for what the cluster has compacted, and with {@code dated} for the times
     * that etcd lacks.
     */
    public void read(@Nullable Backup backup, boolean dated) {
        readBackup(backup, dated);
        if (withCluster) {
            readCluster(Math.min(span.to(), currentRevision()));
        }
    }

    /** The first part of {@link #read}. */
    void readBackup(@Nullable Backup backup, boolean dated) {
        readable = store.oldestRevision(keys.range());
        clusterHasTimes = store.secondsOf(List.of(readable)).isPresent();
        lacking = readable > Math.max(1, span.after()) || (dated && !clusterHasTimes);
        if (backup != null && (lacking || backup.isTimelineChosen())) {
            backup.readVersions(this);
        }
    }

    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    /** Whether a part of the backup could not be read. */
    public boolean isDamaged() {
        return damaged;
    }

    /** The last revision whose keys are known. */
    public long reached() {
        return reached;
    }

    /** False after {@link #leaveClusterOut}. */
    public boolean includesCluster() {
        return withCluster;
    }

    /** Whether the cluster alone cannot serve the span. */
    public boolean needsBackup() {
        return lacking || !withCluster;
    }

    /** See {@link KeyChoice#kept}. */
    public KeyValue kept(KeyValue version) {
        return keys.kept().apply(version);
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
        return store.probe(keys.range().key(), 0);
    }

    /** For a backup whose revisions the cluster does not continue. */
    public void leaveClusterOut() {
        withCluster = false;
    }

    /**
     * Adds what is {@linkplain #kept kept} of the keys of a backup's base.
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
                        ? store.secondsOf(revisions).orElse(List.of())
                        : List.of();
        for (int i = 0; i < wanted.size(); i++) {
            KeyValue version = wanted.get(i).getKv();
            boolean put = wanted.get(i).getType() == Event.EventType.PUT;
            KeyValue before =
                    put
                            ? latest.put(version.getKey(), kept(version))
                            : latest.remove(version.getKey());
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

    public void addDamage() {
        damaged = true;
    }

    private void readCluster(long to) {
        while (reached < to) {
            // Kubernetes may have compacted while the backup was read.
            readable = store.oldestRevision(keys.range());
            if (readable > to) {
                gaps.add(new Gap(reached, to));
                return;
            }
            if (reached < readable) {
                long first = Math.max(readable, Math.min(span.after(), to));
                jumpTo(first, stateAt(first), first <= Math.max(1, span.after()));
            }
            if (reached < to
                    && store.changes(keys.range(), reached + 1, to, false, this::addWatched) == 0) {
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
        Consumer<Range> fetch =
                run ->
                        store.keys(run, revision, true)
                                .forEachRemaining(version -> state.add(kept(version)));
        ByteString first = null;
        for (var names = store.keys(keys.range(), revision, false); names.hasNext(); ) {
            ByteString key = names.next().getKey();
            if (wants(key)) {
                first = first == null ? key : first;
            } else if (first != null) {
                fetch.accept(new Range(first, key, null));
                first = null;
            }
        }
        if (first != null) {
            fetch.accept(new Range(first, keys.range().end(), null));
        }
        return state;
    }
}
