package io.metastore.mvcc;

import java.util.List;

/**
 * A part of history. It contains whole revisions only.
 *
 * @param changes the matching changes in order
 * @param nextRevision the first revision after this page. Once it is greater than the last
 *     requested or the current revision, the replay is complete
 */
public record HistoryPage(List<Change> changes, long nextRevision) {
    /** Copies the list. */
    public HistoryPage {
        changes = List.copyOf(changes);
    }
}
