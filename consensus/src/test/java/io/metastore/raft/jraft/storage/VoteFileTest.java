package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.metastore.disk.Syncs;
import io.metastore.raft.jraft.network.PeerIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that forgets its vote in a power failure could vote twice in one term. */
final class VoteFileTest {
    static {
        LibrarySettings.apply();
    }

    @TempDir private Path directory;

    @Test
    void each_change_of_term_or_vote_is_durable_when_it_returns() throws IOException {
        var votes = new VoteFile(directory.resolve("vote"), Vote.NONE);
        PeerId first = PeerIds.peerId(1);
        PeerId second = PeerIds.peerId(2);

        assertDurable(() -> votes.setTerm(1), new Vote(1, Vote.NONE.votedFor()));
        assertDurable(() -> votes.setVotedFor(first), new Vote(1, first.toString()));
        assertDurable(() -> votes.setTermAndVotedFor(2, second), new Vote(2, second.toString()));
    }

    private void assertDurable(Syncs.Work change, Vote expected) throws IOException {
        List<Path> synced = Syncs.in(directory, change);

        assertThat(synced).containsExactly(directory.resolve("vote.new"), directory);
        assertThat(Vote.decode(Files.readAllBytes(directory.resolve("vote")))).isEqualTo(expected);
    }
}
