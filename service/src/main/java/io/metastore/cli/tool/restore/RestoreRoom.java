package io.metastore.cli.tool.restore;

import io.metastore.backup.RestoreOptions;
import io.metastore.cli.tool.Console;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Warns if the whole values of a backup may not fit. It refuses nothing, because they may compress.
 * One thread.
 */
final class RestoreRoom {
    private final Console console;
    private final long quotaBytes;
    private boolean warnedOfQuota;

    /** Takes the quota that whole values must fit into, or a negative number if there is none. */
    RestoreRoom(Console console, long quotaBytes) {
        this.console = console;
        this.quotaBytes = quotaBytes;
    }

    /** The parent of {@code room} must exist, on the disk of the data directory. */
    void checkDisk(long bytes, Path room) {
        long freeBytes = Objects.requireNonNull(room.getParent()).toFile().getUsableSpace();
        RestoreWarnings.ofDisk(bytes, freeBytes)
                .ifPresent(warning -> console.error("warning: " + warning));
    }

    void checkQuota(long bytes, RestoreOptions options) {
        // A raised revision comes with a compaction of the whole history.
        if (!warnedOfQuota
                && options.bumpRevision() == 0
                && quotaBytes >= 0
                && bytes >= quotaBytes) {
            warnedOfQuota = true;
            console.error("warning: " + RestoreWarnings.ofQuota(bytes, quotaBytes));
        }
    }
}
