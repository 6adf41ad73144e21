package io.metastore.node.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.apply.Entry;
import io.metastore.command.Command;
import io.metastore.command.CommandList;
import io.metastore.node.FakeConsensus;
import io.metastore.node.ManualTimer;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.DiskSpace.Level;
import io.metastore.node.disk.LeaderDiskStatus;
import io.metastore.node.disk.OtherDisks;
import io.metastore.peer.DiskRoom;
import io.metastore.peer.EntryResponse;
import io.metastore.raft.NotLeaderException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class EntryRouterTest {
    private static final long RESERVE_BYTES = 1 << 20;

    private final ManualTimer timer = new ManualTimer();
    private final LeaderDiskStatus leaderStatus = new LeaderDiskStatus(timer::nanoTime);
    private final FakeConsensus consensus = new FakeConsensus();
    private long leaderUsableBytes = 10 * RESERVE_BYTES;
    private final DiskSpace leaderDisk =
            new DiskSpace(() -> leaderUsableBytes, 0, OptionalLong.of(RESERVE_BYTES));
    private final LeaderLog leader = log(1, leaderDisk);
    private final EntryRouter follower =
            new EntryRouter(
                    log(2, new DiskSpace(() -> RESERVE_BYTES, 0, OptionalLong.of(0))),
                    consensus,
                    leadership(2),
                    leaderStatus,
                    1000);

    @BeforeEach
    void connect() {
        consensus.committing = true;
        consensus.leader = leader::appendForwarded;
    }

    @Test
    void an_entry_of_another_member_is_taken() {
        assertThat(send()).isCompleted();

        assertThat(consensus.proposed).hasSize(1);
        assertThat(leaderStatus.level()).isEqualTo(Level.ENOUGH);
    }

    @Test
    void a_leader_with_little_room_takes_it_and_tells() {
        leaderHas(RESERVE_BYTES / 2);

        assertThat(send()).isCompleted();

        assertThat(consensus.proposed).hasSize(1);
        assertThat(leaderStatus.level()).isEqualTo(Level.LOW);
    }

    @Test
    void a_leader_without_disk_space_rejects_the_writes_of_clients() {
        leaderHas(0);
        PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();

        assertThat(send(Command.newBuilder().setPut(put))).isCompletedExceptionally();

        assertThat(consensus.proposed).isEmpty();
        assertThat(leaderStatus.level()).isEqualTo(Level.EXHAUSTED);
    }

    @Test
    void a_leader_without_disk_space_still_renews_leases() {
        leaderHas(0);
        LeaseKeepAliveRequest renewal = LeaseKeepAliveRequest.newBuilder().setID(7).build();

        assertThat(send(Command.newBuilder().setLeaseKeepAlive(renewal))).isCompleted();

        assertThat(consensus.proposed).hasSize(1);
        assertThat(leaderStatus.level()).isEqualTo(Level.EXHAUSTED);
    }

    @Test
    void a_disk_level_that_only_newer_leaders_know_counts_as_low() {
        byte[] response = EntryResponse.newBuilder().setDiskLevelValue(99).build().toByteArray();
        consensus.leader = entry -> CompletableFuture.completedFuture(response);

        assertThat(send()).isCompleted();
        assertThat(leaderStatus.level()).isEqualTo(Level.LOW);
    }

    @Test
    void writes_wait_while_a_leader_without_room_hands_over() {
        leaderHas(0);
        leaderDisk.setOthers(
                new OtherDisks(
                        List.of(DiskRoom.SUFFICIENT, DiskRoom.SUFFICIENT),
                        2,
                        OtherDisks.Part.REPLACEABLE_LEADER));

        assertThatThrownBy(send(Command.newBuilder().setPut(PutRequest.getDefaultInstance()))::join)
                .hasCauseInstanceOf(NotLeaderException.class);
        assertThat(send()).as("what keeps leases alive").isCompleted();
        assertThat(consensus.proposed).hasSize(1);
        assertThat(leaderStatus.level()).isEqualTo(Level.ENOUGH);
    }

    private void leaderHas(long usableBytes) {
        leaderUsableBytes = usableBytes;
        leaderDisk.refresh();
    }

    private CompletableFuture<Void> send() {
        return send(Command.newBuilder());
    }

    private CompletableFuture<Void> send(Command.Builder command) {
        byte[] commands = CommandList.newBuilder().addCommands(command).build().toByteArray();
        byte[] entry = new byte[Entry.HEADER_BYTES + commands.length];
        System.arraycopy(commands, 0, entry, Entry.HEADER_BYTES, commands.length);
        return follower.send(entry).toCompletableFuture();
    }

    private LeaderLog log(long memberId, DiskSpace disk) {
        return new LeaderLog(
                consensus,
                leadership(memberId),
                new LeaseClock(timer::nanoTime, 0, 500),
                disk,
                () -> 0);
    }

    /** Member 1 leads. */
    private Leadership leadership(long memberId) {
        Leadership leadership = new Leadership(timer::nanoTime, 1000);
        leadership.set(new Leadership.Leader(1, 1, memberId == 1));
        return leadership;
    }

    @Test
    void a_leader_tells_its_standing_clock_only_after_a_majority_has_confirmed_it() {
        consensus.committing = false;
        var clock = new LeaseClock(timer::nanoTime, 0, 500);
        clock.leadershipStarted(1, 0);
        var log = new LeaderLog(consensus, leadership(1), clock, leaderDisk, () -> 0);
        assertThat(log.append(new byte[Entry.HEADER_BYTES])).isNotDone();
        timer.passMillis(5_000);

        var confirmed = log.standingClock();
        assertThat(confirmed).isNotDone();
        consensus.barrier().complete(1L);
        assertThat(confirmed).isCompletedWithValueMatching(told -> told.getStandingMillis() == 501);

        var deposed = log.standingClock();
        clock.leadershipStopped(0);
        consensus.barrier().complete(2L);
        assertThat(deposed).isCompletedWithValueMatching(told -> !told.hasStandingMillis());
    }
}
