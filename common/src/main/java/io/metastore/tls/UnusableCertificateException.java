package io.metastore.tls;

/** A certificate, key or revocation list cannot be used. The message names the file and why. */
public final class UnusableCertificateException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UnusableCertificateException(String message) {
        super(message);
    }

    public UnusableCertificateException(String message, Throwable cause) {
        super(message, cause);
    }
}
