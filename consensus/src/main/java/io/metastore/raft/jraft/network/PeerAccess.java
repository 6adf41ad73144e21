package io.metastore.raft.jraft.network;

import io.metastore.address.PeerAddress;
import io.metastore.peer.PeerLevels;
import io.metastore.peer.PeerLimits;
import io.metastore.tls.member.Certificates;
import java.util.List;
import java.util.Optional;

/**
 * How members reach each other.
 *
 * @param certificates for connections in both directions; empty if this member has none
 * @param secure whether other members must use TLS at the first address of this one
 * @param further addresses at which this member listens as well
 * @param originChecked whether certificates of other members must be for their addresses
 * @param limits for others than members
 * @param levels which programs other members must have
 */
public record PeerAccess(
        Optional<Certificates> certificates,
        boolean secure,
        List<PeerAddress> further,
        boolean originChecked,
        PeerLimits limits,
        PeerLevels levels) {
    public static final PeerAccess NONE =
            new PeerAccess(
                    Optional.empty(), false, List.of(), false, PeerLimits.NONE, PeerLevels.NONE);

    public PeerAccess {
        further = List.copyOf(further);
    }
}
