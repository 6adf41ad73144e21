package io.metastore.mvcc;

import io.metastore.engine.Cursor;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.Revision;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/** Moves a cursor over those rows of HISTORY that are in any of some spans. One thread. */
final class SpanWalk {
    private record Span(HistorySpans of, int number, Revision first, Revision last) {}

    private final Cursor rows;

    /** The next span of each list. */
    private final Queue<Span> ahead = new PriorityQueue<>(Comparator.comparing(Span::first));

    SpanWalk(Cursor rows, List<HistorySpans> lists, long fromRevision) {
        this.rows = rows;
        lists.forEach(spans -> enqueue(spans, spans.firstReaching(fromRevision)));
    }

    /** Moves to the next such row. Returns false if there is none. */
    boolean next() {
        boolean onRow = rows.next();
        while (onRow && !ahead.isEmpty()) {
            Span span = ahead.element();
            Revision row = HistoryKey.revision(rows.key());
            if (row.compareTo(span.last()) > 0) {
                ahead.remove();
                enqueue(span.of(), span.number() + 1);
            } else if (row.compareTo(span.first()) < 0) {
                onRow = rows.skipTo(HistoryKey.startOf(span.first()));
            } else {
                return true;
            }
        }
        return false;
    }

    private void enqueue(HistorySpans spans, int number) {
        if (number < spans.size()) {
            ahead.add(new Span(spans, number, spans.first(number), spans.last(number)));
        }
    }
}
