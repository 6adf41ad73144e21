package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.NotLeaderException;
import io.metastore.raft.ProposalLostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts syncs of the log: an entry is acknowledged only when it is on the disks of a majority. */
class LogSyncTest implements ConsensusObserver {
    private static final int SEQUENTIAL = 20;
    private static final int CONCURRENT = 1_000;

    @TempDir Path directory;

    /** Of all members. {@code RaftLogTest} shows that each write ends with a sync. */
    private final LongAdder syncs = new LongAdder();

    @Override
    public void logWritten(long nanos, long bytes) {
        syncs.increment();
    }

    private TestGroup group(int size) {
        var group = new TestGroup(directory, size);
        group.members().forEach(member -> member.start(this));
        return group;
    }

    @Test
    void each_acknowledgement_comes_after_a_sync_of_its_own() {
        try (TestGroup group = group(1)) {
            TestMember member = group.leader();
            for (int i = 0; i < SEQUENTIAL; i++) {
                long before = syncs();
                member.commit("entry " + i);
                assertThat(syncs()).isGreaterThan(before);
            }
        }
    }

    @Test
    void concurrent_proposals_share_syncs_that_come_before_their_acknowledgements() {
        try (TestGroup group = group(1)) {
            TestMember member = group.leader();
            long before = syncs();
            List<CompletionStage<Long>> syncsMeanwhile = new ArrayList<>();
            for (int i = 0; i < CONCURRENT; i++) {
                long proposed = syncs();
                syncsMeanwhile.add(
                        member.propose("entry " + i).thenApply(done -> syncs() - proposed));
            }
            long fewest = syncsMeanwhile.stream().mapToLong(Eventually::get).min().orElseThrow();
            assertThat(fewest).isPositive();
            assertThat(syncs() - before).isLessThan(CONCURRENT);
        }
    }

    @Test
    @Tag("real-time")
    void a_bare_majority_syncs_on_every_member() {
        try (TestGroup group = group(3)) {
            TestMember first = group.leader();
            group.others(first).get(0).close();
            for (int i = 0; i < SEQUENTIAL; i++) {
                assertThat(syncsUntilAcknowledged(group)).isGreaterThanOrEqualTo(2);
            }
        }
    }

    /** Syncs of the attempt that was acknowledged. A change of leader ends the others. */
    private long syncsUntilAcknowledged(TestGroup group) {
        while (true) {
            long before = syncs();
            try {
                group.leader().commit("entry");
                return syncs() - before;
            } catch (NotLeaderException | ProposalLostException e) {
                // The leader has changed, so the next attempt starts from its own count.
            }
        }
    }

    private long syncs() {
        return syncs.sum();
    }
}
