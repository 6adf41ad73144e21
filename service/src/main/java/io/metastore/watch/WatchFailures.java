package io.metastore.watch;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Tells what the failure of a read of history means. */
final class WatchFailures {
    private static final Logger LOG = Logger.getLogger(WatchStream.class);

    private WatchFailures() {}

    /** Null if it is none of etcd's errors. */
    static @Nullable EtcdError errorOf(Throwable failure) {
        return cause(failure) instanceof EtcdException known ? known.error() : null;
    }

    /** The error that ends a stream which cannot read on. Logs an unexpected failure. */
    static EtcdError ending(Throwable failure) {
        EtcdError error = errorOf(failure);
        if (cause(failure) instanceof RejectedExecutionException
                || error == EtcdError.TENANT_GONE) {
            return EtcdError.STOPPED;
        }
        LOG.error("a watcher cannot read the history", cause(failure));
        return error == null || error == EtcdError.COMPACTED ? EtcdError.CORRUPT : error;
    }

    private static @Nullable Throwable cause(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }
}
