package io.metastore.mvcc.row;

/**
 * The revision of one change.
 *
 * @param main the number of the transaction that made the change
 * @param sub the number of the change in that transaction, from 0
 */
public record Revision(long main, long sub) implements Comparable<Revision> {
    /** Rejects negative numbers. */
    public Revision {
        if (main < 0 || sub < 0) {
            throw new IllegalArgumentException("negative revision " + main + "_" + sub);
        }
    }

    @Override
    public int compareTo(Revision other) {
        int byMain = Long.compare(main, other.main);
        return byMain != 0 ? byMain : Long.compare(sub, other.sub);
    }
}
