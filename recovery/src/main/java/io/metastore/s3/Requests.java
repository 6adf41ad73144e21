package io.metastore.s3;

import io.metastore.tls.UnusableCertificateException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.exception.SdkServiceException;

/**
 * Sends requests and retries them. The SDK already retries errors that it considers transient, but
 * not a connection that breaks during the transfer of a body, nor a conflict with another request.
 */
final class Requests {
    private static final int TRIES_MAX = 4;
    private static final long PAUSE_MILLIS = 500;
    private static final int CONFLICT = 409;

    private final ErrorMessages explanations;

    Requests(ErrorMessages explanations) {
        this.explanations = explanations;
    }

    /**
     * Sends an idempotent request.
     *
     * @param permission the required permission, as named in policies
     * @throws ObjectStoreException if it finally fails
     */
    <T> T send(ObjectLocation location, String permission, Supplier<T> request) {
        for (int tries = 1; ; tries++) {
            try {
                return request.get();
            } catch (ConfiguredCredentials.Failure e) {
                throw explanations.of(location, e);
            } catch (UnusableCertificateException e) {
                throw new ObjectStoreException(location + ": " + e.getMessage(), e);
            } catch (SdkException e) {
                boolean conflict =
                        e instanceof SdkServiceException refused
                                && refused.statusCode() == CONFLICT;
                if (!conflict || tries == TRIES_MAX) {
                    throw explanations.of(location, permission, e);
                }
            } catch (UncheckedIOException e) {
                if (tries == TRIES_MAX) {
                    throw explanations.of(location, e);
                }
            }
            pause(location, tries * PAUSE_MILLIS);
        }
    }

    private static void pause(ObjectLocation location, long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ObjectStoreException(location + ": interrupted", e);
        }
    }
}
