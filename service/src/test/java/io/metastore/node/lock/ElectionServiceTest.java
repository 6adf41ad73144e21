package io.metastore.node.lock;

import static io.metastore.metrics.Scrape.metric;
import static io.metastore.node.lock.LockFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.metastore.api.EtcdError;
import io.metastore.api.v3electionpb.CampaignRequest;
import io.metastore.api.v3electionpb.CampaignResponse;
import io.metastore.api.v3electionpb.LeaderKey;
import io.metastore.api.v3electionpb.LeaderRequest;
import io.metastore.api.v3electionpb.LeaderResponse;
import io.metastore.api.v3electionpb.ProclaimRequest;
import io.metastore.api.v3electionpb.ResignRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ElectionServiceTest {
    private static final LeaderRequest ELECTION =
            LeaderRequest.newBuilder().setName(bytes("e")).build();

    private final LockFixture node = new LockFixture();
    private final Observer observer = new Observer();

    @CanIgnoreReturnValue
    private CompletableFuture<CampaignResponse> campaign(long lease, String proposal) {
        CompletableFuture<CampaignResponse> response =
                node.elections.campaign(
                        CampaignRequest.newBuilder()
                                .setName(bytes("e"))
                                .setLease(lease)
                                .setValue(bytes(proposal))
                                .build(),
                        node.caller);
        node.settle();
        return response;
    }

    private void proclaim(LeaderKey leader, String proposal) {
        node.settled(
                node.elections.proclaim(
                        ProclaimRequest.newBuilder()
                                .setLeader(leader)
                                .setValue(bytes(proposal))
                                .build(),
                        node.caller));
    }

    private void resign(LeaderKey leader) {
        node.settled(
                node.elections.resign(
                        ResignRequest.newBuilder().setLeader(leader).build(), node.caller));
    }

    private String proposal() {
        return node.settled(node.elections.leader(ELECTION, node.caller))
                .getKv()
                .getValue()
                .toStringUtf8();
    }

    @Test
    void the_first_candidate_leads_until_it_resigns() {
        LeaderKey one = campaign(node.lease(0x1f), "one").join().getLeader();
        CompletableFuture<CampaignResponse> two = campaign(node.lease(2), "two");
        assertThat(one.getKey()).isEqualTo(bytes("e/1f"));
        assertThat(one.getLease()).isEqualTo(0x1f);
        assertThat(two).isNotDone();
        assertThat(proposal()).isEqualTo("one");

        resign(one);
        assertThat(two).isCompleted();
        assertThat(two.join().getLeader().getRev()).isGreaterThan(one.getRev());
        assertThat(proposal()).isEqualTo("two");
    }

    @Test
    void a_leader_changes_its_proposal() {
        LeaderKey leader = campaign(node.lease(1), "one").join().getLeader();
        proclaim(leader, "other");
        assertThat(proposal()).isEqualTo("other");

        assertThat(campaign(1, "third").join().getLeader()).isEqualTo(leader);
        assertThat(proposal()).isEqualTo("third");
    }

    @Test
    void a_former_leader_changes_nothing() {
        LeaderKey former = campaign(node.lease(1), "one").join().getLeader();
        resign(former);
        campaign(1, "later");

        assertThatThrownBy(() -> proclaim(former, "other"))
                .hasMessageContaining(EtcdError.ELECTION_NOT_LEADER.message());
        resign(former);
        assertThat(proposal()).isEqualTo("later");
    }

    @Test
    void requests_without_a_leader_are_rejected() {
        assertThatThrownBy(
                        node.elections
                                        .proclaim(ProclaimRequest.getDefaultInstance(), node.caller)
                                        .toCompletableFuture()
                                ::join)
                .hasMessageContaining(EtcdError.ELECTION_LEADER_MISSING.message());
        assertThatThrownBy(
                        node.elections
                                        .resign(ResignRequest.getDefaultInstance(), node.caller)
                                        .toCompletableFuture()
                                ::join)
                .hasMessageContaining(EtcdError.ELECTION_LEADER_MISSING.message());
        assertThatThrownBy(this::proposal)
                .hasMessageContaining(EtcdError.ELECTION_NO_LEADER.message());
    }

    @Test
    void an_observer_sees_each_leader_and_its_proposals() {
        LeaderObservation observation = node.elections.observe(ELECTION, node.caller, observer);
        node.settle();
        assertThat(observer.proposals).isEmpty();

        LeaderKey one = campaign(node.lease(1), "one").join().getLeader();
        campaign(node.lease(2), "two");
        proclaim(one, "other");
        resign(one);
        assertThat(observer.proposals).containsExactly("one", "other", "two");

        observation.close();
        node.revoke(2);
        campaign(node.lease(3), "three");
        assertThat(observer.proposals).hasSize(3);
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters")).isZero();
        assertThat(node.member.watches.stats().watchers()).isZero();
    }

    @Test
    void a_slow_observer_gets_the_newest_proposal() {
        LeaderObservation observation = node.elections.observe(ELECTION, node.caller, observer);
        observer.ready = false;
        LeaderKey leader = campaign(node.lease(1), "one").join().getLeader();
        proclaim(leader, "two");
        proclaim(leader, "three");
        assertThat(node.member.watches.stats().watchers()).as("values come for it").isZero();
        observer.ready = true;
        observation.onReady();
        node.settle();
        proclaim(leader, "four");

        assertThat(observer.proposals).containsExactly("three", "four");
    }

    private static final class Observer implements LeaderSink {
        private final List<String> proposals = new ArrayList<>();
        private boolean ready = true;

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void send(LeaderResponse response) {
            proposals.add(response.getKv().getValue().toStringUtf8());
        }

        @Override
        public void fail(Throwable failure) {
            proposals.add(failure.getMessage());
        }
    }
}
