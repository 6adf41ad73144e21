package io.metastore.raft.jraft.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.address.PeerAddress;
import io.metastore.raft.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PeersFileTest {
    private static final Peer ONE = new Peer(1, "one.example", 2380, true);
    private static final Peer TWO = new Peer(2, "removed", 2380, false);

    @TempDir private Path directory;
    private final List<Runnable> later = new ArrayList<>();

    private PeersFile file() {
        return new PeersFile(directory.resolve("raft/peers"), later::add);
    }

    @Test
    void members_and_those_removed_by_force_are_remembered() throws IOException {
        Files.createDirectory(directory.resolve("raft"));
        PeersFile file = file();
        file.add(List.of(ONE, TWO, new Peer(3, "three.example", 2380, false)));
        file.remove(List.of(3L));
        file.write();

        PeersFile next = file();
        assertThat(next.read()).containsExactlyInAnyOrder(ONE, TWO);
        assertThat(next.isRemoved(3)).isTrue();
        assertThat(next.isRemoved(2)).isFalse();
    }

    /** Without its directory, the file can no more be written than on a full disk. */
    @Test
    void what_cannot_be_written_now_is_written_later() throws IOException {
        PeersFile file = file();
        file.add(List.of(ONE));
        assertThat(later).as("adding needs no disk").isEmpty();
        file.writeIfChanged();
        file.add(List.of(TWO));
        file.writeIfChanged();
        assertThat(later).hasSize(1);

        Files.createDirectory(directory.resolve("raft"));
        later.remove(0).run();

        assertThat(file().read()).containsExactlyInAnyOrder(ONE, TWO);
        assertThat(later).isEmpty();
    }

    /** Release 0.6.0 keeps the last line of each member. */
    @Test
    void all_urls_are_kept_and_the_first_is_written_last() throws IOException {
        Files.createDirectories(directory.resolve("raft"));
        Peer peer =
                ONE.withFurther(
                        List.of(PeerAddress.of("http://[::1]:2"), PeerAddress.of("https://c:3")));

        PeersFile file = file();
        file.add(List.of(peer));
        file.writeIfChanged();

        assertThat(file().read()).containsExactly(peer);
        assertThat(Files.readAllLines(directory.resolve("raft/peers")))
                .containsExactly(
                        "0000000000000001 3 c tls",
                        "0000000000000001 2 ::1",
                        "0000000000000001 2380 one.example tls");
    }
}
