package io.metastore.client.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.metastore.api.EtcdError;
import io.metastore.client.kv.MetaStoreException;
import io.metastore.client.kv.Put;
import io.metastore.client.kv.Range;
import io.metastore.client.kv.Txn;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class GrpcConnectionTest {
    private static final Txn WRITE = Txn.of(Put.of("a", "1"));
    private static final int SECONDS_MAX = 120;

    private final FakeMember one = new FakeMember();
    private final FakeMember two = new FakeMember();

    @AfterEach
    void close() {
        one.close();
        two.close();
    }

    private static ConnectionOptions options(FakeMember... members) {
        return ConnectionOptions.of(Stream.of(members).map(FakeMember::url).toArray(String[]::new))
                .withTimeout(Duration.ofSeconds(SECONDS_MAX));
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Test
    void requests_go_to_all_members_and_continue_when_one_stops() throws Exception {
        try (GrpcConnection connection = new GrpcConnection(options(one, two))) {
            while (one.txns.get() == 0 || two.txns.get() == 0) {
                await(connection.txn(WRITE));
            }
            one.close();
            for (int i = 0; i < 10; i++) {
                await(connection.range(Range.key("a")));
            }
        }
    }

    @Test
    void a_member_without_a_leader_is_passed_over() throws Exception {
        one.failure = EtcdError.NO_LEADER.toStatus();
        try (GrpcConnection connection = new GrpcConnection(options(one, two))) {
            while (one.txns.get() == 0) {
                await(connection.txn(WRITE));
            }
        }
    }

    @Test
    void a_write_that_may_have_happened_is_not_repeated() {
        Status lost = Status.UNAVAILABLE.withDescription("connection reset");
        one.failure = lost;
        two.failure = lost;
        try (GrpcConnection connection = new GrpcConnection(options(one, two))) {
            assertThatThrownBy(() -> await(connection.txn(WRITE)))
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOfSatisfying(
                            MetaStoreException.class,
                            failure -> assertThat(failure.mayHaveHappened()).isTrue());
        }
        assertThat(one.txns.get() + two.txns.get()).isOne();
    }

    @Test
    void a_rejected_token_is_replaced() throws Exception {
        one.validToken = "root.1";
        ConnectionOptions user = options(one).withUser("root", "secret");
        try (GrpcConnection connection = new GrpcConnection(user)) {
            await(connection.txn(WRITE));
            one.validToken = "root.2";
            await(connection.txn(WRITE));
        }
        assertThat(one.signIns).hasValue(2);
    }

    @Test
    void a_write_without_a_token_is_repeated_when_users_change_meanwhile() {
        one.failure = EtcdError.AUTH_OLD_REVISION.toStatus();
        try (GrpcConnection connection = new GrpcConnection(options(one))) {
            assertThatThrownBy(() -> await(connection.txn(WRITE)))
                    .isInstanceOf(ExecutionException.class);
        }
        assertThat(one.txns.get()).isGreaterThan(1);
    }

    @Test
    void a_wrong_password_is_reported_at_once() {
        ConnectionOptions user = options(one).withUser("root", "");
        try (GrpcConnection connection = new GrpcConnection(user)) {
            assertThatThrownBy(() -> await(connection.range(Range.key("a"))))
                    .cause()
                    .isInstanceOfSatisfying(
                            MetaStoreException.class,
                            failure -> assertThat(failure.is(EtcdError.AUTH_FAILED)).isTrue());
        }
    }
}
