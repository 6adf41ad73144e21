package io.metastore.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.access.Caller;
import io.metastore.node.limits.MessageMemory;
import io.metastore.node.replication.Leadership;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class LeaseServiceTest {
    private final ReplicaFixture member = new ReplicaFixture(1);
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final Caller caller = Caller.ofMember(Runnable::run);

    private final LeaseService leases;

    LeaseServiceTest() {
        member.consensus.soleVoter = true;
        member.lead(1);
        member.carryOut(ReplicaFixture.grant(7, 60));
        var reader =
                new LeaseReader(
                        member.engine, member.leases, member.clock, member.headers, work::add);
        var reads = member.reads(7_000);
        leases =
                new LeaseService(
                        reader,
                        new LeaseGrants(2, () -> 1),
                        member.proposals,
                        reads,
                        null,
                        new MessageMemory(1 << 20, 1, 1, () -> 0),
                        () -> 0);
    }

    @Test
    void a_keepalive_waits_for_the_next_leader_unless_there_has_been_none_for_long() {
        var request = LeaseKeepAliveRequest.newBuilder().setID(7).build();
        member.leadership.set(new Leadership.Leader(0, 1, false));
        member.timer.passMillis(member.leadership.electionTimeoutMillis() - 1);
        assertThat(leases.keepAlive(request, caller)).isNotDone();

        // An election without a winner does not begin that time anew.
        member.leadership.set(new Leadership.Leader(0, 2, false));
        member.timer.passMillis(1);

        assertThat(leases.keepAlive(request, caller))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("no leader");
    }

    @Test
    void the_keys_of_a_lease_are_read_by_a_worker_and_its_time_alone_is_not() {

        LeaseTimeToLiveRequest.Builder request = LeaseTimeToLiveRequest.newBuilder().setID(7);

        assertThat(leases.timeToLive(request.build(), caller)).isCompleted();
        var withKeys = leases.timeToLive(request.setKeys(true).build(), caller);
        assertThat(withKeys).isNotDone();

        work.remove().run();
        assertThat(withKeys.toCompletableFuture().join().getGrantedTTL()).isEqualTo(60);
    }
}
