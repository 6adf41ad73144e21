package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.Event;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.output.LineAnswer;
import io.metastore.cli.output.RevisionColumn;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.text.ShellWord;
import io.metastore.text.Times;
import io.metastore.undo.kubectl.ObjectName;
import io.metastore.undo.objects.StoredObject;
import io.metastore.undo.plan.Namespace;
import io.metastore.undo.plan.RestoreCount;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The latest deletions and writes below a prefix. They may be added in any order. One thread. */
public final class LatestChanges {
    static final int LIMIT_MAX = 10_000;

    /** So many revisions with deletions are kept, to find where a series of them begins. */
    private static final int DELETIONS_MAX = 50_000;

    /** So many deleted objects are read for each row, because one row may stand for many. */
    private static final int OBJECTS_PER_ROW = 500;

    /**
     * Changes of one kind, in a revision or in a series.
     *
     * @param second 0 if it is not known
     * @param key the first one
     * @param object the name of that key, if Kubernetes has deleted it
     */
    record Row(long revision, long second, ByteString key, long keys, @Nullable ObjectName object) {
        Row plus(Row later) {
            return new Row(revision, second, key, keys + later.keys, object);
        }

        /** Kubernetes deletes one object in a revision. Only events expire together. */
        Row plusInRevision(Row other) {
            return new Row(
                    revision,
                    second,
                    key,
                    keys + other.keys,
                    isRoutine() && other.isRoutine() ? object : null);
        }

        boolean isRoutine() {
            return object != null && object.kind().isRoutine();
        }

        /** Many programs delete a folder key by key. */
        boolean isContinuedBy(Row later) {
            return second != 0 && later.second - second <= 1 && folder().equals(later.folder());
        }

        private String folder() {
            String name = key.toString(StandardCharsets.ISO_8859_1);
            return name.substring(0, name.lastIndexOf('/') + 1);
        }
    }

    private final int limit;
    private final @Nullable DeletionGroups groups;
    private final NavigableMap<Long, Row> deletions = new TreeMap<>();
    private final NavigableMap<Long, Row> writes = new TreeMap<>();

    /** The writes of objects that Kubernetes was deleting. */
    private final NavigableMap<Long, Row> marks = new TreeMap<>();

    LatestChanges(int limit, @Nullable DeletionGroups groups) {
        this.groups = groups;
        this.limit = limit;
    }

    /**
     * Adds a change.
     *
     * @param second 0 if it is not known
     */
    public void add(Event event, long second) {
        boolean deletion = event.getType() == Event.EventType.DELETE;
        ByteString key = event.getKv().getKey();
        var row =
                new Row(
                        event.getKv().getModRevision(),
                        second,
                        key,
                        1,
                        deletion && groups != null ? groups.nameOf(key) : null);
        keep(row, deletion ? deletions : writes, deletion ? DELETIONS_MAX : limit + 1);
        if (!deletion && StoredObject.isMarked(event.getKv())) {
            keep(row, marks, DELETIONS_MAX);
        }
    }

    private static void keep(Row row, NavigableMap<Long, Row> rows, int rowsMax) {
        rows.merge(row.revision, row, Row::plusInRevision);
        if (rows.size() > rowsMax) {
            rows.pollFirstEntry();
        }
    }

    /** The first step of a deletion that has a step at this revision. */
    private long beginning(ByteString key, long step) {
        long earlier = revisions(deletions.headMap(step, false), key).max().orElse(0);
        return revisions(marks.subMap(earlier, false, step, true), key).min().orElse(step);
    }

    private static LongStream revisions(Map<Long, Row> rows, ByteString key) {
        return rows.values().stream().filter(row -> row.key.equals(key)).mapToLong(Row::revision);
    }

    /**
     * @param seconds gives the times of revisions; none if the server has no times
     */
    void date(UnaryOperator<List<Long>> seconds) {
        for (NavigableMap<Long, Row> rows : List.of(deletions, writes)) {
            List<Row> open = rows.values().stream().filter(row -> row.second == 0).toList();
            List<Long> found = seconds.apply(open.stream().map(Row::revision).toList());
            for (int i = 0; i < found.size(); i++) {
                Row row = open.get(i);
                rows.put(
                        row.revision,
                        new Row(row.revision, found.get(i), row.key, row.keys, row.object));
            }
        }
    }

    /** Whether older changes would not be shown. */
    public boolean isFull() {
        // Which objects share a row is known only at the end. Those of different minutes rarely do.
        List<Row> objects = objects().stream().filter(row -> !row.isRoutine()).toList();
        long minutes = objects.stream().map(row -> row.second / 60).distinct().count();
        return deletions.size() == DELETIONS_MAX
                || objects.size() > OBJECTS_PER_ROW * limit
                || series().size() + minutes > limit;
    }

    private List<Row> objects() {
        return deletions.values().stream().filter(row -> row.object != null).toList();
    }

    /** The rows of all deletions, the newest first. */
    private List<Row> deleted() {
        List<Row> rows = series();
        List<Row> objects = objects();
        if (groups != null && !objects.isEmpty()) {
            long oldest = objects.get(0).revision;
            rows.addAll(
                    groups.join(
                            objects,
                            marks.isEmpty() ? oldest : Math.min(oldest, marks.firstKey())));
            rows.sort(Comparator.comparingLong(Row::revision).reversed());
        }
        return rows;
    }

    /** The deletions of other keys than objects, the newest first. */
    private List<Row> series() {
        List<Row> series = new ArrayList<>();
        for (Row row : deletions.descendingMap().values()) {
            if (row.object != null) {
                continue;
            }
            int last = series.size() - 1;
            if (last >= 0 && row.isContinuedBy(series.get(last))) {
                series.set(last, row.plus(series.get(last)));
            } else {
                series.add(row);
            }
        }
        return series;
    }

    /**
     * @param whole whether all revisions have been read
     */
    void print(Invocation call, boolean whole) {
        List<Row> deleted = deleted();
        List<Row> written = List.copyOf(writes.descendingMap().values());
        if (deleted.isEmpty() && written.isEmpty()) {
            String which = whole ? "No changes" : "No later changes";
            call.note(which + " were found below this prefix. A leading / counts.");
            return;
        }
        if (call.output().isSimple()) {
            call.output()
                    .line(
                            "%s%-26s  %-18s  %s"
                                    .formatted(
                                            RevisionColumn.HEADING, "TIME", "CHANGE", "FIRST KEY"));
        }
        deleted.stream().limit(limit).forEach(row -> print(call, row, true));
        written.stream().limit(limit).forEach(row -> print(call, row, false));
        if (isFull() || deleted.size() > limit || written.size() > limit) {
            call.note("There are older changes; --limit shows more.");
        }
        adviseNarrowly(call, deleted.stream().limit(limit).toList());
        Row latest = (deleted.isEmpty() ? written : deleted).get(0);
        if (latest.isRoutine()) {
            // The row of all events or leases has the revision of the oldest.
            latest = deletions.lastEntry().getValue();
        }
        call.note(
                "To undo the latest %s and all changes since, add: --before %d"
                        .formatted(
                                deleted.isEmpty() ? "write" : "deletion",
                                beginning(latest.key, latest.revision)));
        if (groups != null) {
            call.note(
                    "That also deletes what Kubernetes has created below this prefix since, and sets back its leases. --only-deleted keeps all that lives.");
        }
    }

    private void adviseNarrowly(Invocation call, List<Row> shown) {
        if (groups != null) {
            groups.advice(shown).forEach(call::note);
        }
        String hint = "To bring back only the deleted namespace, run: undo %s --namespace %s";
        marks.descendingMap().values().stream()
                .map(row -> Namespace.KEY.matcher(row.key.toStringUtf8()))
                .filter(Matcher::matches)
                .findFirst()
                .ifPresent(
                        key ->
                                call.note(
                                        hint.formatted(ShellWord.quote(key.group(1)), key.group(2))
                                                + BackupFlags.toRepeat(call.arguments())));
    }

    private static void print(Invocation call, Row row, boolean deletion) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("type", deletion ? "delete" : "put");
        fields.put("revision", row.revision);
        fields.put("keys", row.keys);
        fields.put("key", row.key);
        if (row.object != null) {
            fields.put("object", row.object.text());
            fields.put("namespace", row.object.namespace());
        }
        String time = "(no time)";
        if (row.second != 0) {
            fields.put("time", Times.inUtc(row.second));
            time = Times.show(Instant.ofEpochSecond(row.second), ZoneId.systemDefault());
        }
        String change = RestoreCount.keys(row.keys) + (deletion ? " deleted" : " written");
        String columns =
                "%s%-26s  %-18s  ".formatted(RevisionColumn.of(row.revision), time, change);
        call.print(new LineAnswer(columns, row.key, fields));
    }
}
