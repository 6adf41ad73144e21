package io.metastore.peer;

/**
 * How much processes that are not members may take of the peer port.
 *
 * @param strangersMax connections whose other end is no member, or has not said yet who it is
 * @param handshakesPerAddressMax handshakes of TLS from one address that wait to begin
 */
public record PeerLimits(int strangersMax, int handshakesPerAddressMax) {
    public static final PeerLimits NONE = new PeerLimits(Integer.MAX_VALUE, Integer.MAX_VALUE);
}
