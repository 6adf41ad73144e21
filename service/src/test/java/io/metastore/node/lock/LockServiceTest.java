package io.metastore.node.lock;

import static io.metastore.metrics.Scrape.metric;
import static io.metastore.node.lock.LockFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.api.v3lockpb.UnlockRequest;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class LockServiceTest {
    private final LockFixture node = new LockFixture();

    private void unlock(LockResponse lock) {
        node.settled(
                node.locks.unlock(
                        UnlockRequest.newBuilder().setKey(lock.getKey()).build(), node.caller));
    }

    private static void assertFailed(CompletableFuture<?> response, EtcdError error) {
        assertThat(response).isCompletedExceptionally();
        assertThatThrownBy(response::join).hasMessageContaining(error.message());
    }

    @Test
    void a_free_lock_is_owned_at_once_under_the_key_that_etcds_clients_use() {
        CompletableFuture<LockResponse> lock = node.lock("a", node.lease(0xabc));

        assertThat(lock).isCompleted();
        assertThat(lock.join().getKey()).isEqualTo(bytes("a/abc"));
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters")).isZero();
    }

    @Test
    void the_owners_are_those_who_came_first() {
        CompletableFuture<LockResponse> first = node.lock("a", node.lease(3));
        CompletableFuture<LockResponse> second = node.lock("a", node.lease(2));
        CompletableFuture<LockResponse> third = node.lock("a", node.lease(1));
        assertThat(second).isNotDone();

        unlock(first.join());
        assertThat(second).isCompleted();
        assertThat(third).isNotDone();

        unlock(second.join());
        assertThat(third).isCompleted();
        assertThat(node.member.watches.stats().watchers()).isZero();
    }

    @Test
    void a_lock_with_a_similar_name_is_another_one() {
        node.lock("a", node.lease(1));

        assertThat(node.lock("a/", node.lease(2))).isCompleted();
        assertThat(node.lock("a0", node.lease(3))).isCompleted();
    }

    @Test
    void the_owner_gets_the_same_lock_again() {
        long lease = node.lease(1);
        LockResponse lock = node.lock("a", lease).join();

        assertThat(node.lock("a", lease).join().getKey()).isEqualTo(lock.getKey());
    }

    @Test
    void who_gives_up_leaves_the_queue_and_holds_up_nobody() {
        LockResponse first = node.lock("a", node.lease(1)).join();
        CompletableFuture<LockResponse> second = node.lock("a", node.lease(2));
        CompletableFuture<LockResponse> third = node.lock("a", node.lease(3));

        second.cancel(false);
        node.settle();
        assertThat(node.member.isThere("a/2")).isFalse();
        assertThat(third).isNotDone();

        unlock(first);
        assertThat(third).isCompleted();
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters")).isZero();
    }

    @Test
    void who_gives_up_before_the_key_is_there_leaves_none() {
        node.lease(1);
        CompletableFuture<LockResponse> lock =
                node.locks.lock(
                        LockRequest.newBuilder().setName(bytes("a")).setLease(1).build(),
                        node.caller);
        lock.cancel(false);
        node.settle();

        assertThat(node.member.isThere("a/1")).isFalse();
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters")).isZero();
    }

    @Test
    void giving_up_a_second_request_does_not_release_the_lock() {
        node.lock("a", node.lease(1));
        CompletableFuture<LockResponse> again =
                node.locks.lock(
                        LockRequest.newBuilder().setName(bytes("a")).setLease(1).build(),
                        node.caller);
        again.cancel(false);
        node.settle();

        assertThat(node.member.isThere("a/1")).isTrue();
    }

    @Test
    void the_key_is_deleted_although_the_cluster_does_not_answer_at_first() {
        node.lock("a", node.lease(1));
        CompletableFuture<LockResponse> second = node.lock("a", node.lease(2));
        second.cancel(false);
        node.turn();
        node.timeOut();
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters")).isOne();

        node.settleLater();
        assertThat(node.member.isThere("a/2")).isFalse();
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters")).isZero();
    }

    @Test
    void the_key_is_deleted_as_soon_as_the_disk_has_space_again() {
        node.lock("a", node.lease(1));
        CompletableFuture<LockResponse> second = node.lock("a", node.lease(2));
        node.free(0);
        second.cancel(false);
        node.settleLater();
        assertThat(node.member.isThere("a/2")).isTrue();

        node.free(LockFixture.ENOUGH_BYTES);
        node.settleLater();
        assertThat(node.member.isThere("a/2")).isFalse();
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters")).isZero();
    }

    @Test
    void a_request_fails_as_soon_as_its_lease_ends() {
        node.lock("a", node.lease(1));
        CompletableFuture<LockResponse> second = node.lock("a", node.lease(2));
        node.revoke(2);

        assertFailed(second, EtcdError.MUTEX_SESSION_EXPIRED);
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters")).isZero();
    }

    @Test
    void the_lock_is_free_when_the_lease_of_the_owner_ends() {
        node.lock("a", node.lease(1));
        CompletableFuture<LockResponse> second = node.lock("a", node.lease(2));
        node.revoke(1);

        assertThat(second).isCompleted();
    }

    @Test
    void an_unknown_lease_is_rejected() {
        assertFailed(node.lock("a", 5), EtcdError.LEASE_NOT_FOUND);
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters")).isZero();
    }

    @Test
    void a_request_without_a_lease_gets_one_for_a_minute() {
        assertThat(node.lock("a", 0).join().getKey()).isEqualTo(bytes("a/77"));
        assertThat(node.member.leases.leases())
                .singleElement()
                .satisfies(lease -> assertThat(lease.ttlSeconds()).isEqualTo(60));
    }

    @Test
    void too_many_waiting_requests_are_rejected() {
        node.lock("a", node.lease(1));
        for (int i = 2; i < 6; i++) {
            assertThat(node.lock("a", node.lease(i))).isNotDone();
        }

        assertFailed(node.lock("a", node.lease(6)), EtcdError.TOO_MANY_REQUESTS);
        assertThat(metric(node.waiters::measure, "metastore_lock_waiters_rejected_total")).isOne();
        assertThat(node.member.isThere("a/6")).isFalse();
    }

    @Test
    void a_waiting_request_fails_when_the_member_stops() {
        node.lock("a", node.lease(1));
        CompletableFuture<LockResponse> second = node.lock("a", node.lease(2));
        node.member.watches.close();
        node.settle();

        assertFailed(second, EtcdError.STOPPED);
    }
}
