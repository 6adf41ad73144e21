package io.metastore.backup;

import io.metastore.feed.RevisionJump;

/**
 * How a backup is changed while it is loaded.
 *
 * @param skipHashCheck whether to ignore the digest. A database without one, such as the file in a
 *     data directory, can only be loaded this way
 * @param bumpRevision how much to increase the revision, so that watchers and caches never see it
 *     decrease. Everything up to the new revision then counts as compacted, so that watchers learn
 *     that they have missed changes. 0 leaves the revision as it is
 * @param raisedAtStart whether the new cluster raises the revision further before it serves
 */
public record RestoreOptions(boolean skipHashCheck, long bumpRevision, boolean raisedAtStart) {
    /** Checks the digest and loads the backup unchanged. */
    public static final RestoreOptions DEFAULT = new RestoreOptions(false, 0);

    public RestoreOptions {
        if (bumpRevision < 0) {
            throw new IllegalArgumentException("bumpRevision " + bumpRevision);
        }
    }

    /** With a fixed increase. */
    public RestoreOptions(boolean skipHashCheck, long bumpRevision) {
        this(skipHashCheck, bumpRevision, false);
    }

    /**
     * For a backup that may lack what clients have seen. The least jump is made at once, so that no
     * program finds the old revisions in the directory.
     */
    public static RestoreOptions ofRecovery(boolean skipHashCheck) {
        return new RestoreOptions(skipHashCheck, RevisionJump.SIZE, true);
    }
}
