package io.metastore.tls.member;

import org.jspecify.annotations.Nullable;

/** Hears how the handshakes with clients end. Event loop. */
@FunctionalInterface
public interface HandshakeObserver {
    /**
     * A handshake has ended.
     *
     * @param client the address of the client, or an empty text for a socket in the file system
     * @param failure why it failed; null if it succeeded
     */
    void ended(String client, @Nullable Throwable failure);
}
