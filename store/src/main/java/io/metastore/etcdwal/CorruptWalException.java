package io.metastore.etcdwal;

/** A write-ahead log is damaged, incomplete or not a write-ahead log of etcd. */
public final class CorruptWalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CorruptWalException(String message) {
        super(message);
    }
}
