package io.metastore.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.access.Caller;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class LeaseServiceTest {
    private final ReplicaFixture member = new ReplicaFixture(1);
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final Caller caller = Caller.ofMember(Runnable::run);

    @Test
    void the_keys_of_a_lease_are_read_by_a_worker_and_its_time_alone_is_not() {
        member.consensus.soleVoter = true;
        member.lead(1);
        member.carryOut(ReplicaFixture.grant(7, 60));
        var reader =
                new LeaseReader(
                        member.engine, member.leases, member.clock, member.headers, work::add);
        var reads = member.reads(7_000);
        var leases =
                new LeaseService(
                        reader,
                        new LeaseGrants(2, () -> 1),
                        member.proposals,
                        reads,
                        null,
                        () -> 0);
        LeaseTimeToLiveRequest.Builder request = LeaseTimeToLiveRequest.newBuilder().setID(7);

        assertThat(leases.timeToLive(request.build(), caller)).isCompleted();
        var withKeys = leases.timeToLive(request.setKeys(true).build(), caller);
        assertThat(withKeys).isNotDone();

        work.remove().run();
        assertThat(withKeys.toCompletableFuture().join().getGrantedTTL()).isEqualTo(60);
    }
}
