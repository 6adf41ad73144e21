package io.metastore.cli.tool.restore;

import io.metastore.backup.RestoreOptions;
import io.metastore.cli.flags.Terminal;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * Warns if the whole values of a backup may not fit. It refuses nothing, because they may compress.
 * One thread.
 */
final class RestoreRoom {
    private final Terminal terminal;
    private final long quotaBytes;
    private OptionalLong neededQuotaBytes = OptionalLong.empty();

    /** Takes the quota that whole values must fit into, or a negative number if there is none. */
    RestoreRoom(Terminal terminal, long quotaBytes) {
        this.terminal = terminal;
        this.quotaBytes = quotaBytes;
    }

    /** The parent of {@code room} must exist, on the disk of the data directory. */
    void checkDisk(long bytes, Path room) {
        long freeBytes = Objects.requireNonNull(room.getParent()).toFile().getUsableSpace();
        RestoreWarnings.ofDisk(bytes, freeBytes)
                .ifPresent(warning -> terminal.error("warning: " + warning));
    }

    /** Warns again if the data has turned out larger than at the last warning. */
    void checkQuota(long bytes, RestoreOptions options) {
        // A raised revision comes with a compaction of the whole history.
        if (options.bumpRevision() > 0 || quotaBytes < 0 || bytes < quotaBytes) {
            return;
        }
        long neededBytes = bytes + quotaBytes;
        if (neededBytes > neededQuotaBytes.orElse(0)) {
            neededQuotaBytes = OptionalLong.of(neededBytes);
            terminal.error("warning: " + RestoreWarnings.ofQuota(bytes, quotaBytes, neededBytes));
        }
    }

    /** A quota with room for the data and for new writes. Empty if the member's own is enough. */
    OptionalLong neededQuotaBytes() {
        return neededQuotaBytes;
    }
}
