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
        return change.revision() <= after
                || (change.second() != 0 && change.second() < sinceSecond);
    }
}
