package io.metastore.raft.jraft.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.Ports;
import io.metastore.peer.OriginCheck;
import io.metastore.peer.PeerIdentity;
import io.metastore.peer.PeerLevels;
import io.metastore.peer.PeerLimits;
import io.metastore.peer.PeerListener;
import io.metastore.peer.PeerSettings;
import io.metastore.peer.PeerTraffic;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestHandlers;
import io.metastore.raft.Peer;
import io.metastore.raft.jraft.storage.LibrarySettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Member 1 was away when member 3 was added. Member 2 was not. */
final class MemberLookupTest {
    static {
        LibrarySettings.apply();
    }

    private static PeerSettings settings(long id) {
        return new PeerSettings(
                new PeerIdentity("group", id),
                PeerLevels.NONE,
                Optional.empty(),
                120_000,
                120_000,
                PeerTraffic.NONE);
    }

    private static MemberLookup lookup(PeerAddresses addresses, PeerTransport transport) {
        return new MemberLookup(1, addresses, id -> id == 4, transport, addresses::put);
    }

    @Test
    void a_member_asks_others_about_one_that_it_does_not_know() throws IOException {
        Peer second = new Peer(2, "127.0.0.1", Ports.next(), false);
        Peer third = new Peer(3, "third.example", 2380, true);
        var ours = new PeerAddresses();
        ours.put(List.of(second));
        var theirs = new PeerAddresses();
        theirs.put(List.of(second, third));
        var handlers = new RequestHandlers();
        try (var transport = new PeerTransport(settings(1), ours::of, Runnable::run);
                var listener =
                        new PeerListener(
                                settings(2),
                                PeerLimits.NONE,
                                id -> true,
                                handlers,
                                OriginCheck.OFF)) {
            lookup(theirs, transport).addTo(handlers);
            listener.open(new InetSocketAddress(second.host(), second.port()), false);
            MemberLookup lookup = lookup(ours, transport);

            assertThat(lookup.isMember(2)).isTrue();
            assertThat(lookup.isMember(4)).as("in the log").isTrue();
            assertThat(lookup.isMember(3)).as("before anybody has answered").isFalse();

            Eventually.until("member 3 is known", () -> lookup.isMember(3));
            assertThat(ours.all()).containsExactlyInAnyOrder(second, third);
            assertThat(lookup.isMember(5)).isFalse();
        }
    }
}
