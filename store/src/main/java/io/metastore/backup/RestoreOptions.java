package io.metastore.backup;

/**
 * How a backup is changed while it is loaded.
 *
 * @param skipHashCheck whether to ignore the digest. A database without one, such as the file in a
 *     data directory, can only be loaded this way
 * @param bumpRevision how much to increase the revision, so that watchers and caches never see it
 *     decrease. Everything up to the new revision then counts as compacted, so that watchers learn
 *     that they have missed changes. 0 leaves the revision as it is
 */
public record RestoreOptions(boolean skipHashCheck, long bumpRevision) {
    /** Checks the digest and loads the backup unchanged. */
    public static final RestoreOptions DEFAULT = new RestoreOptions(false, 0);

    public RestoreOptions {
        if (bumpRevision < 0) {
            throw new IllegalArgumentException("bumpRevision " + bumpRevision);
        }
    }
}
