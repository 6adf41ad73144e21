package io.metastore.settings;

import java.util.Optional;

/** The settings that can lose data. */
public final class UnsafeFlags {
    static final Section SECTION = new Section(Topic.UNSAFE);

    public static final Setting<Boolean> FORCE_NEW_CLUSTER =
            SECTION.bool("force-new-cluster")
                    .byDefault("false")
                    .effective(
                            "Starts a member that has data as the only member of its cluster and"
                                    + " removes all others. Use it when a majority is permanently"
                                    + " lost. It takes effect once; to use it again, start once"
                                    + " without it first.");

    public static final Setting<Optional<Boolean>> FORCE_NEW_CLUSTER_BUMP =
            SECTION.bool("force-new-cluster-bump")
                    .optional()
                    .effective(
                            "Unless this is false, force-new-cluster raises and compacts the revision of each tenant, so that watchers start over. It first saves the history of keys in a snapshot, unless this is true.");

    public static final Setting<Boolean> UNSAFE_NO_FSYNC =
            SECTION.bool("unsafe-no-fsync")
                    .byDefault("false")
                    .accepted("The log is always synced to disk.");

    private UnsafeFlags() {}
}
