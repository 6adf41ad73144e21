package io.metastore.s3;

import io.metastore.text.ExplainedFailure;
import software.amazon.awssdk.services.s3.model.InvalidObjectStateException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** A request to S3 failed. The message tells the user why and what to do. */
public final class ObjectStoreException extends ExplainedFailure {
    private static final long serialVersionUID = 1L;

    ObjectStoreException(String message, Throwable cause) {
        super(message, cause);
    }

    ObjectStoreException(String message) {
        super(message);
    }

    /** Whether the reason is that the object does not exist. */
    public boolean isMissing() {
        return getCause() instanceof NoSuchKeyException;
    }

    /** Whether the object is in a storage class from which it cannot be read at once. */
    public boolean isArchived() {
        return getCause() instanceof InvalidObjectStateException;
    }
}
