package io.metastore.backup;

/** A backup has a wrong digest or invalid rows. */
public final class CorruptBackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CorruptBackupException(String message) {
        super(message);
    }

    public CorruptBackupException(String message, Throwable cause) {
        super(message, cause);
    }
}
