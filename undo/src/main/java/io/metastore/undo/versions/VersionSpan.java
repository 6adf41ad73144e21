package io.metastore.undo.versions;

/**
 * The part of the past that is asked for.
 *
 * @param after the last revision before it; 0 if that is not known
 * @param sinceSecond its beginning if only a time is known, or else 0
 * @param to its last revision
 */
public record VersionSpan(long after, long sinceSecond, long to) {
    public static final VersionSpan ALL = new VersionSpan(0, 0, Long.MAX_VALUE);

    /** Whether a change is known to be before the span. */
    public boolean beginsAfter(KeyChange change) {
        return beginsAfter(change.revision(), change.second());
    }

    /** The same for a revision, whose second is 0 if it is not known. */
    public boolean beginsAfter(long revision, long second) {
        return revision <= after || (second != 0 && second < sinceSecond);
    }
}
