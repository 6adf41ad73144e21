package io.metastore.client;

import static io.metastore.client.StoreFixture.TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.client.fake.FakeStore.Fate;
import io.metastore.client.kv.Bytes;
import io.metastore.client.kv.Condition;
import io.metastore.client.kv.Delete;
import io.metastore.client.kv.Put;
import io.metastore.client.kv.Txn;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MutexTest {
    private final StoreFixture client = new StoreFixture();

    private CompletableFuture<Held> lock(Session session, String name) {
        CompletableFuture<Held> held = new Mutex(session, name).lockAsync();
        client.loop.run();
        return held;
    }

    private Optional<Held> tryLock(Session session, String name) {
        CompletionStage<Optional<Held>> held = new Mutex(session, name).tryLockAsync();
        client.loop.run();
        return held.toCompletableFuture().join();
    }

    private void unlock(Held held) {
        held.unlockAsync();
        client.loop.run();
    }

    @Test
    void the_key_is_the_one_of_all_clients() {
        Session session = client.session();
        assertThat(lock(session, "a")).isCompleted();

        assertThat(client.server.contents())
                .containsOnlyKeys("a/" + Long.toHexString(session.leaseId()));
    }

    @Test
    void owners_follow_each_other_with_growing_fencing_tokens() {
        Held first = lock(client.session(), "a").join();
        CompletableFuture<Held> second = lock(client.session(), "a");
        CompletableFuture<Held> third = lock(client.session(), "a");
        assertThat(second).isNotDone();

        unlock(first);
        assertThat(first.isHeld()).isFalse();
        assertThat(second).isCompleted();
        assertThat(third).isNotDone();
        assertThat(second.join().fencingToken()).isGreaterThan(first.fencingToken());

        unlock(second.join());
        assertThat(third.join().fencingToken()).isGreaterThan(second.join().fencingToken());
    }

    @Test
    void two_users_of_a_session_exclude_each_other() {
        Session session = client.session();
        Held first = lock(session, "a").join();
        CompletableFuture<Held> second = lock(session, "a");
        assertThat(second).isNotDone();
        assertThat(tryLock(session, "a")).isEmpty();

        unlock(first);
        assertThat(second).isCompleted();
    }

    @Test
    void a_name_with_a_slash_is_another_lock() {
        Session session = client.session();
        assertThat(lock(session, "a")).isCompleted();
        assertThat(lock(session, "a/")).isCompleted();
    }

    @Test
    void a_former_owner_cannot_write() {
        Session former = client.session();
        Held held = lock(former, "a").join();
        held.commit(Txn.of(Put.of("x", "1")));
        client.server.end(former.leaseId());

        assertThat(held.isHeld()).as("before the next renewal").isTrue();
        assertThatThrownBy(() -> held.commit(Txn.of(Put.of("x", "2"))))
                .isInstanceOf(LockLostException.class);
        assertThat(client.server.contents()).containsEntry("x", "1");
    }

    @Test
    void a_commit_has_conditions_of_its_own() {
        Held held = lock(client.session(), "a").join();
        Txn create = Txn.of(Put.of("x", "1")).when(Condition.absent(Bytes.of("x")));

        assertThat(held.commit(create).succeeded()).isTrue();
        assertThat(held.commit(create).succeeded()).isFalse();
    }

    @Test
    void an_owner_that_was_paused_for_too_long_knows_it_at_once() {
        Held held = lock(client.session(), "a").join();
        client.loop.freeze(TTL);

        assertThat(held.isHeld()).isFalse();
    }

    @Test
    void the_owner_is_told_when_the_lock_is_lost() {
        Session session = client.session();
        Held held = lock(session, "a").join();
        CompletionStage<Void> lost = held.lost();
        client.loop.run();
        assertThat(lost).isNotCompleted();

        client.server.write(Delete.prefix("a/"));
        client.loop.run();
        assertThat(lost).isCompleted();
        assertThat(held.isHeld()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_compaction_does_not_hide_a_loss(boolean deletedBefore) {
        Held held = lock(client.session(), "a").join();
        client.server.write(deletedBefore ? Delete.prefix("a/") : Put.of("x", "0"));
        client.server.write(Put.of("x", "1"));
        client.server.write(Put.of("x", "2"));
        client.server.compact();
        CompletableFuture<Void> lost = held.lost().toCompletableFuture();
        client.loop.run();
        assertThat(lost.isDone()).isEqualTo(deletedBefore);

        client.server.write(Delete.prefix("a/"));
        client.loop.run();
        assertThat(lost).isCompleted();
    }

    @Test
    void the_end_of_the_session_is_a_loss_too() {
        Session session = client.session();
        CompletionStage<Void> lost = lock(session, "a").join().lost();
        client.loop.run();
        client.server.end(session.leaseId());
        client.loop.pass(TTL);

        assertThat(lost).isCompleted();
    }

    @Test
    void who_gives_up_leaves_the_queue() {
        Held first = lock(client.session(), "a").join();
        CompletableFuture<Held> second = lock(client.session(), "a");
        CompletableFuture<Held> third = lock(client.session(), "a");
        second.cancel(false);
        client.loop.run();
        assertThat(client.server.contents()).hasSize(2);

        unlock(first);
        assertThat(third).isCompleted();
        assertThat(client.server.watches()).isZero();
    }

    @Test
    void a_key_is_removed_although_nobody_knows_whether_it_was_put() {
        lock(client.session(), "a").join();
        client.server.nextTxns(Fate.RESPONSE_LOST);
        CompletableFuture<Held> second = new Mutex(client.session(), "a").lockAsync();
        client.loop.run();
        assertThat(client.server.contents()).hasSize(2);

        second.cancel(false);
        client.loop.pass(Duration.ofSeconds(1));
        assertThat(client.server.contents()).hasSize(1);
    }

    @Test
    void a_lost_response_does_not_cost_the_lock() {
        client.server.nextTxns(Fate.RESPONSE_LOST, Fate.REQUEST_LOST);
        CompletableFuture<Held> held = lock(client.session(), "a");
        client.loop.pass(Duration.ofSeconds(1));

        assertThat(held).isCompleted();
        assertThat(client.server.contents()).hasSize(1);
    }

    @Test
    void waiting_survives_lost_connections() {
        Held first = lock(client.session(), "a").join();
        CompletableFuture<Held> second = lock(client.session(), "a");
        client.server.setReachable(false);
        client.loop.pass(Duration.ofSeconds(2));
        client.server.setReachable(true);
        unlock(first);
        client.loop.pass(Duration.ofSeconds(1));

        assertThat(second).isCompleted();
    }

    @Test
    void waiting_ends_with_the_session() {
        lock(client.session(), "a").join();
        Session session = client.session();
        CompletableFuture<Held> second = lock(session, "a");
        CompletableFuture<Held> third = lock(session, "a");
        client.server.end(session.leaseId());
        client.loop.pass(TTL);

        assertThatThrownBy(second::join).hasCauseInstanceOf(SessionEndedException.class);
        assertThatThrownBy(third::join).hasCauseInstanceOf(SessionEndedException.class);
        assertThat(lock(session, "b")).isCompletedExceptionally();
    }

    @Test
    void trying_never_enters_the_queue() {
        Held first = tryLock(client.session(), "a").orElseThrow();
        long revision = client.server.revision();
        assertThat(tryLock(client.session(), "a")).isEmpty();
        assertThat(client.server.revision()).isEqualTo(revision);

        unlock(first);
        assertThat(tryLock(client.session(), "a")).isPresent();
    }

    @Test
    void trying_works_without_conditions_on_ranges() {
        client.server.setComparesRanges(false);
        Held first = tryLock(client.session(), "a").orElseThrow();
        assertThat(tryLock(client.session(), "a")).isEmpty();
        unlock(first);

        assertThat(tryLock(client.session(), "a")).isPresent();
        assertThat(client.server.contents()).hasSize(1);
    }

    @Test
    void a_try_without_a_response_leaves_no_key() {
        client.server.nextTxns(Fate.RESPONSE_LOST);
        Session session = client.session();
        CompletionStage<Optional<Held>> held = new Mutex(session, "a").tryLockAsync();
        client.loop.run();
        assertThat(held).isCompletedExceptionally();
        assertThat(client.server.contents()).isEmpty();

        client.loop.pass(Duration.ofSeconds(11));
        assertThat(tryLock(session, "a")).isPresent();
    }
}
