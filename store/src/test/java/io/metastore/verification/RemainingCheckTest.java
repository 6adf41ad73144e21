package io.metastore.verification;

import static io.metastore.verification.FakeHashes.answer;
import static io.metastore.verification.FakeHashes.peer;
import static io.metastore.verification.FakeHashes.silent;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.verification.RemainingCheck.Result;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 3 is to be replaced. */
final class RemainingCheckTest {
    private final FakeHashes hashes = new FakeHashes();

    @BeforeEach
    void ownHash() {
        hashes.own.add(answer(7, 5, 12));
    }

    @Test
    void the_hash_of_the_replaced_member_does_not_count() {
        hashes.peers.addAll(List.of(peer(2, 7, 5, 12), peer(3, 8, 5, 12)));

        assertThat(result(true)).isEqualTo(Result.EQUAL);
    }

    @Test
    void all_data_is_compared_unless_writes_wait_for_it() {
        hashes.compacted(6, 2, 5, peer(2, 6, 2, 5), silent(3));
        hashes.peers.addAll(List.of(peer(2, 8, 5, 12), silent(3)));

        assertThat(result(false)).isEqualTo(Result.DIFFERENT);
        assertThat(result(true)).isEqualTo(Result.EQUAL);
    }

    @Test
    void equal_histories_do_not_hide_other_leases_or_users() {
        hashes.compacted(6, 2, 5, peer(2, 9, 2, 5), silent(3));
        hashes.peers.addAll(List.of(peer(2, 7, 5, 12), silent(3)));

        assertThat(result(false)).isEqualTo(Result.DIFFERENT);
    }

    @Test
    void a_member_without_a_hash_is_no_agreement() {
        hashes.peers.addAll(List.of(silent(2), peer(3, 7, 5, 12)));
        assertThat(result(false)).isEqualTo(Result.UNKNOWN);

        hashes.compacted(6, 2, 5, peer(2, 9, 2, 5), silent(3));
        assertThat(result(false)).isEqualTo(Result.DIFFERENT);
    }

    private Result result(boolean urgent) {
        return new RemainingCheck(hashes).without(3, urgent).toCompletableFuture().join();
    }
}
