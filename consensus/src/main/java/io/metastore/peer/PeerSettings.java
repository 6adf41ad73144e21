package io.metastore.peer;

import io.metastore.tls.member.Certificates;
import java.util.Optional;

/**
 * What connections in both directions have in common.
 *
 * @param self the member on this side
 * @param levels which programs other members must have
 * @param certificates for connections with TLS; empty if there are none
 * @param connectMillis time for the other end to accept a connection; the handshake has its own
 * @param silenceMillis time without a byte from the other end after which a connection counts as
 *     dead
 * @param traffic is told of each message
 */
public record PeerSettings(
        PeerIdentity self,
        PeerLevels levels,
        Optional<Certificates> certificates,
        int connectMillis,
        int silenceMillis,
        PeerTraffic traffic) {}
