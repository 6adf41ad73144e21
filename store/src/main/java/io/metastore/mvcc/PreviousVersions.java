package io.metastore.mvcc;

import java.util.function.Predicate;

/**
 * The previous versions that a replay reads, if it asks for any.
 *
 * @param wanted selects the changes that get theirs
 * @param room the memory for those of a revision in which they exceed the size of a page
 */
public record PreviousVersions(Predicate<Change> wanted, AnswerRoom room) {
    static final PreviousVersions ALL = new PreviousVersions(change -> true, AnswerRoom.UNBOUNDED);
}
