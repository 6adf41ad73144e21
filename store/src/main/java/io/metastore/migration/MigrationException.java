package io.metastore.migration;

/** A data directory of etcd cannot be converted completely. The message says why and what to do. */
public final class MigrationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MigrationException(String message) {
        super(message);
    }
}
