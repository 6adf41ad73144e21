package io.metastore.raft.jraft;

import org.jspecify.annotations.Nullable;

/** Detects failures that are caused by a full disk and end once there is space again. */
final class FullDisk {
    /**
     * The operating system's message, which the JVM and RocksDB pass on. The launcher turns its
     * translation off.
     */
    private static final String NO_SPACE = "No space left on device";

    private static final String NO_QUOTA = "Disk quota exceeded";

    private FullDisk() {}

    static boolean isCauseOf(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = cause.getMessage();
            if (message != null && (message.contains(NO_SPACE) || message.contains(NO_QUOTA))) {
                return true;
            }
        }
        return false;
    }
}
