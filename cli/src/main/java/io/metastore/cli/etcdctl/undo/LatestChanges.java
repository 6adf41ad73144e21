package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.Event;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.output.LineAnswer;
import io.metastore.text.Times;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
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

    /**
     * Changes of one kind, in a revision or in a series.
     *
     * @param second 0 if it is not known
     * @param key the first one
     */
    private record Row(long revision, long second, ByteString key, long keys) {
        Row plus(Row later) {
            return new Row(revision, second, key, keys + later.keys);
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
    private final NavigableMap<Long, Row> deletions = new TreeMap<>();
    private final NavigableMap<Long, Row> writes = new TreeMap<>();

    /** The writes of objects that Kubernetes was deleting. */
    private final NavigableMap<Long, Row> marks = new TreeMap<>();

    LatestChanges(int limit) {
        this.limit = limit;
    }

    /**
     * Adds a change.
     *
     * @param second 0 if it is not known
     */
    public void add(Event event, long second) {
        boolean deletion = event.getType() == Event.EventType.DELETE;
        var row = new Row(event.getKv().getModRevision(), second, event.getKv().getKey(), 1);
        keep(row, deletion ? deletions : writes, deletion ? DELETIONS_MAX : limit + 1);
        if (!deletion && Namespace.isMarked(event.getKv())) {
            keep(row, marks, DELETIONS_MAX);
        }
    }

    private static void keep(Row row, NavigableMap<Long, Row> rows, int rowsMax) {
        rows.merge(row.revision, row, Row::plus);
        if (rows.size() > rowsMax) {
            rows.pollFirstEntry();
        }
    }

    /** The revision at which Kubernetes last began to delete an object; 0 if it has not. */
    long lastBeginning(ByteString key, long upTo) {
        return beginning(key, revisions(marks.headMap(upTo, true), key).max().orElse(0));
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
                rows.put(row.revision, new Row(row.revision, found.get(i), row.key, row.keys));
            }
        }
    }

    /** Whether older changes would not be shown. */
    public boolean isFull() {
        return deletions.size() == DELETIONS_MAX || series().size() > limit;
    }

    /** The newest first. */
    private List<Row> series() {
        List<Row> series = new ArrayList<>();
        for (Row row : deletions.descendingMap().values()) {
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
        List<Row> deleted = series();
        List<Row> written = List.copyOf(writes.descendingMap().values());
        if (deleted.isEmpty() && written.isEmpty()) {
            String which = whole ? "No changes" : "No later changes";
            call.note(which + " were found below this prefix. A leading / counts.");
            return;
        }
        if (call.output().isSimple()) {
            call.output()
                    .line(
                            "%10s  %-26s  %-18s  %s"
                                    .formatted("REVISION", "TIME", "CHANGE", "FIRST KEY"));
        }
        deleted.stream().limit(limit).forEach(row -> print(call, row, true));
        written.stream().limit(limit).forEach(row -> print(call, row, false));
        if (isFull() || written.size() > limit) {
            call.note("There are older changes; --limit shows more.");
        }
        Row latest = (deleted.isEmpty() ? written : deleted).get(0);
        call.note(
                "To undo the latest %s and all changes since, add: --before %d"
                        .formatted(
                                deleted.isEmpty() ? "write" : "deletion",
                                beginning(latest.key, latest.revision)));
        String hint = "To bring back only the deleted namespace, run: undo %s --namespace %s";
        marks.descendingMap().values().stream()
                .map(row -> Namespace.KEY.matcher(row.key.toStringUtf8()))
                .filter(Matcher::matches)
                .findFirst()
                .ifPresent(key -> call.note(hint.formatted(key.group(1), key.group(2))));
    }

    private static void print(Invocation call, Row row, boolean deletion) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("type", deletion ? "delete" : "put");
        fields.put("revision", row.revision);
        fields.put("keys", row.keys);
        fields.put("key", row.key);
        String time = "(no time)";
        if (row.second != 0) {
            fields.put("time", Times.inUtc(row.second));
            time = Times.show(Instant.ofEpochSecond(row.second), ZoneId.systemDefault());
        }
        String change = RestoreCount.keys(row.keys) + (deletion ? " deleted" : " written");
        String columns = "%10d  %-26s  %-18s  ".formatted(row.revision, time, change);
        call.print(new LineAnswer(columns, row.key, fields));
    }
}
