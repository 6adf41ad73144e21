package io.metastore.tests.lock;

import static io.metastore.tests.client.Refusal.assertRefused;
import static io.metastore.tests.client.Requests.bytes;
import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.prefix;
import static io.metastore.tests.client.Requests.revoke;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status.Code;
import io.metastore.api.v3electionpb.CampaignRequest;
import io.metastore.api.v3electionpb.ElectionGrpc;
import io.metastore.api.v3electionpb.LeaderKey;
import io.metastore.api.v3electionpb.LeaderRequest;
import io.metastore.api.v3electionpb.LeaderResponse;
import io.metastore.api.v3electionpb.ProclaimRequest;
import io.metastore.api.v3electionpb.ResignRequest;
import io.metastore.api.v3lockpb.LockGrpc;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.api.v3lockpb.UnlockRequest;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The services for locks and elections, used through different members. */
@OnCluster(storages = Storage.MIXED)
@Tag("tenant")
final class LockIT {
    private static final Duration MAX = Duration.ofSeconds(60);
    private static final long UNKNOWN = 4711;

    /** No lease ends during the tests, because that would change the revision in one of them. */
    private static final long TTL_SECONDS = 3_600;

    private final Client client;
    private final Client other;

    LockIT(Cluster cluster) {
        this.client = cluster.client();
        this.other = cluster.member(cluster.members().size() - 1).client();
    }

    private long granted() {
        return client.lease().leaseGrant(grant(TTL_SECONDS)).getID();
    }

    private static LockRequest lock(String name, long lease) {
        return LockRequest.newBuilder().setName(bytes(name)).setLease(lease).build();
    }

    private LockGrpc.LockBlockingStub locks() {
        return LockGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(MAX.toSeconds(), TimeUnit.SECONDS);
    }

    private ElectionGrpc.ElectionBlockingStub elections() {
        return ElectionGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(MAX.toSeconds(), TimeUnit.SECONDS);
    }

    private void awaitKeys(String prefix, long count) {
        Await.until(
                count + " keys below " + prefix,
                MAX,
                () -> client.kv().range(prefix(prefix).build()).getCount() == count);
    }

    @Test
    void the_lock_passes_to_the_next_request() throws Exception {
        long lease = granted();
        LockResponse first = locks().lock(lock("lock/a", lease));
        assertThat(first.getKey()).isEqualTo(bytes("lock/a/" + Long.toHexString(lease)));

        ListenableFuture<LockResponse> second =
                LockGrpc.newFutureStub(other.channel()).lock(lock("lock/a", granted()));
        awaitKeys("lock/a/", 2);
        assertThat(second.isDone()).isFalse();
        locks().unlock(UnlockRequest.newBuilder().setKey(first.getKey()).build());
        assertThat(second.get(MAX.toSeconds(), TimeUnit.SECONDS).getKey())
                .isNotEqualTo(first.getKey());
    }

    @Test
    void a_client_that_leaves_is_out_of_the_queue() {
        locks().lock(lock("lock/b", granted()));
        ListenableFuture<LockResponse> second =
                LockGrpc.newFutureStub(other.channel()).lock(lock("lock/b", granted()));
        awaitKeys("lock/b/", 2);
        second.cancel(true);
        awaitKeys("lock/b/", 1);
    }

    @Test
    void errors_have_a_text_but_no_code() {
        assertRefused(
                Code.UNKNOWN,
                "etcdserver: requested lease not found",
                () -> locks().lock(lock("lock/c", UNKNOWN)));
        assertRefused(
                Code.UNKNOWN,
                "etcdserver: key is not provided",
                () -> locks().unlock(UnlockRequest.getDefaultInstance()));
    }

    @Test
    void an_election_is_won_observed_and_lost() {
        LeaderRequest election = LeaderRequest.newBuilder().setName(bytes("lock/e")).build();
        assertRefused(Code.UNKNOWN, "election: no leader", () -> elections().leader(election));

        LeaderKey leader = campaign(granted(), "one");
        Iterator<LeaderResponse> observed = elections().observe(election);
        assertThat(observed.next().getKv().getValue()).isEqualTo(bytes("one"));
        elections()
                .proclaim(
                        ProclaimRequest.newBuilder()
                                .setLeader(leader)
                                .setValue(bytes("two"))
                                .build());
        assertThat(observed.next().getKv().getValue()).isEqualTo(bytes("two"));
        assertThat(elections().leader(election).getKv().getValue()).isEqualTo(bytes("two"));

        elections().resign(ResignRequest.newBuilder().setLeader(leader).build());
        assertRefused(
                Code.UNKNOWN,
                "election: not leader",
                () -> elections().proclaim(ProclaimRequest.newBuilder().setLeader(leader).build()));
        campaign(granted(), "three");
        assertThat(observed.next().getKv().getValue()).isEqualTo(bytes("three"));
    }

    private LeaderKey campaign(long lease, String proposal) {
        return elections()
                .campaign(
                        CampaignRequest.newBuilder()
                                .setName(bytes("lock/e"))
                                .setLease(lease)
                                .setValue(bytes(proposal))
                                .build())
                .getLeader();
    }

    @Test
    void requests_need_a_leader_key() {
        String text = "\"leader\" field must be provided";
        assertRefused(
                Code.UNKNOWN,
                text,
                () -> elections().proclaim(ProclaimRequest.getDefaultInstance()));
        assertRefused(
                Code.UNKNOWN, text, () -> elections().resign(ResignRequest.getDefaultInstance()));
    }

    @Test
    void a_lock_ends_with_its_lease() throws Exception {
        long lease = granted();
        locks().lock(lock("lock/d", lease));
        ListenableFuture<LockResponse> second =
                LockGrpc.newFutureStub(other.channel()).lock(lock("lock/d", granted()));
        awaitKeys("lock/d/", 2);
        client.lease().leaseRevoke(revoke(lease));
        second.get(MAX.toSeconds(), TimeUnit.SECONDS);
    }
}
