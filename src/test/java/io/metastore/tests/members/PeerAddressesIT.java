package io.metastore.tests.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.junit.OnCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that listens at several addresses for others. */
@OnCluster(members = 1)
@Tag("real-time")
final class PeerAddressesIT {
    private final Launcher launcher;

    PeerAddressesIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void all_of_them_accept_connections() throws IOException {
        String further = launcher.freeUrl();
        Member member = launcher.prepare().member(0);
        member.start("--listen-peer-urls", member.peerUrl() + "," + further);
        member.awaitReady();

        for (String url : new String[] {member.peerUrl(), further}) {
            URI address = URI.create(url);
            try (Socket socket = new Socket(address.getHost(), address.getPort())) {
                assertThat(socket.isConnected()).as(url).isTrue();
            }
        }
    }
}
