package io.metastore.mvcc.row;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.engine.View;

/**
 * The range of readable revisions, from the compact to the current one. Both are included.
 *
 * @param current the current revision; 1 if the store is empty
 * @param compact the compact revision; -1 if there is none
 */
public record Revisions(long current, long compact) {
    public static Revisions of(View view) {
        return new Revisions(MetaRows.revision(view), MetaRows.compact(view));
    }

    /**
     * Returns the revision that a range at {@code requested} reads. Zero and less mean the current
     * one.
     */
    public long resolve(long requested) {
        if (requested <= 0) {
            return current;
        }
        check(requested);
        return requested;
    }

    /** Throws unless a transaction may read {@code requested}. Only zero means the current one. */
    public void check(long requested) {
        if (requested == 0) {
            return;
        }
        if (requested > current) {
            throw new EtcdException(EtcdError.FUTURE_REVISION);
        }
        if (requested < compact) {
            throw new EtcdException(EtcdError.COMPACTED);
        }
    }

    /** Throws unless {@code target} is a valid new compact revision. */
    public void checkCompaction(long target) {
        if (target <= compact) {
            throw new EtcdException(EtcdError.COMPACTED);
        }
        if (target > current) {
            throw new EtcdException(EtcdError.FUTURE_REVISION);
        }
    }
}
