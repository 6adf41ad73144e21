package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.Ports;
import io.metastore.peer.ForgetfulRouter;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.Peer;
import io.metastore.raft.ReadMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A machine between the members forgets all connections without a word to either end. To repeat
 * that, set {@code -Dtests.rounds=100}.
 */
@Tag("real-time")
final class LostConnectionsTest {
    private static final int ROUNDS = Integer.getInteger("tests.rounds", 1);
    private static final int SILENCE_MILLIS = 2_000;

    @TempDir Path directory;
    private final List<ForgetfulRouter> routers = new ArrayList<>();
    private final List<TestMember> members = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        members.forEach(TestMember::close);
        for (ForgetfulRouter router : routers) {
            router.close();
        }
    }

    private void start() throws IOException {
        List<Integer> ports = new ArrayList<>();
        List<Peer> peers = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            ports.add(Ports.next());
            var router = new ForgetfulRouter(ports.get(id - 1));
            routers.add(router);
            peers.add(new Peer(id, "127.0.0.1", router.port(), false));
        }
        for (Peer peer : peers) {
            int index = (int) peer.id() - 1;
            members.add(
                    new TestMember(
                            new ConsensusConfig(
                                    TestMember.GROUP,
                                    peer,
                                    peers,
                                    peers,
                                    peer.host(),
                                    ports.get(index),
                                    directory.resolve("m" + peer.id()),
                                    1000,
                                    100,
                                    ReadMode.INDEX,
                                    false,
                                    0),
                            SILENCE_MILLIS));
        }
        members.forEach(TestMember::start);
    }

    private boolean commits(String entry) {
        for (TestMember member : members) {
            if (member.leads()) {
                try {
                    Eventually.get(member.propose(entry));
                    return true;
                } catch (RuntimeException e) {
                    // It has lost its leadership meanwhile.
                }
            }
        }
        return false;
    }

    @Test
    void the_members_find_each_other_again() throws IOException {
        start();
        Eventually.until("the first entry", () -> commits("before"));

        for (int round = 1; round <= ROUNDS; round++) {
            String entry = "after " + round;
            routers.forEach(ForgetfulRouter::forgetConnections);

            Eventually.until(entry + " over new connections", () -> commits(entry));
            for (TestMember member : members) {
                Eventually.until(
                        entry + " at " + member.id(),
                        () -> member.machine().entries().contains(entry));
            }
        }
        assertThat(members).allMatch(member -> member.machine().failure() == null);
    }
}
