package io.metastore.tls.member;

import io.netty.handler.ssl.NotSslRecordException;

/** Says why a handshake has failed, without quoting what the other side has sent. */
public final class HandshakeFailures {
    /** Java continues with the name, as text and as bytes. */
    private static final String ILLEGAL_NAME = "Illegal server name";

    private HandshakeFailures() {}

    public static String reason(Throwable failure) {
        if (failure instanceof NotSslRecordException) {
            // Its message has all that was received: often a request, with its password.
            return "it does not use TLS";
        }
        String message = String.valueOf(failure.getMessage());
        return message.contains(ILLEGAL_NAME) ? ILLEGAL_NAME : message;
    }
}
