package io.metastore.peer;

import io.metastore.tls.member.HandshakeFailures;
import java.io.IOException;

/** The other end was reached but refuses the connection, or is not the one that was expected. */
final class HandshakeException extends IOException {
    private static final long serialVersionUID = 1L;

    HandshakeException(String reason) {
        super(reason);
    }

    HandshakeException(Throwable cause) {
        super(HandshakeFailures.reason(cause), cause);
    }
}
