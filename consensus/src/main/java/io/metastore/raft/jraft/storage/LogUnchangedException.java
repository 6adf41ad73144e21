package io.metastore.raft.jraft.storage;

import java.io.IOException;

/** A new list or segment could not be prepared, so the files of the log are as they were. */
final class LogUnchangedException extends IOException {
    private static final long serialVersionUID = 1L;

    LogUnchangedException(IOException cause) {
        super(cause);
    }
}
