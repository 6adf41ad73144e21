package io.metastore.node.browse;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.auth.AuthState;
import io.metastore.command.Author;
import io.metastore.command.Command;
import io.metastore.log.AuditLog;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.access.AuditTrail;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Callers;
import io.metastore.node.access.Credentials;
import io.metastore.node.access.Origin;
import io.metastore.node.access.Principal;
import io.metastore.node.index.Indexes;
import io.metastore.node.kv.ResponseBuilder;
import io.metastore.node.limits.MessageMemory;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.sharing.Budget;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The service of a member that leads alone, without threads. */
final class BrowseFixture {
    private static final long TIMEOUT_MILLIS = 7_000;

    final ReplicaFixture member = new ReplicaFixture(1);
    final BrowseService service;

    final Indexes indexes;

    /**
     * @param browsing runs the reads
     */
    BrowseFixture(Executor browsing) {
        member.lead(1);
        member.consensus.soleVoter = true;
        var memory = new MessageMemory(64 << 20, TIMEOUT_MILLIS, 3_000, member.timer::nanoTime);
        var guard = new CorruptionGuard(cause -> {});
        var reads = member.reads(TIMEOUT_MILLIS);
        indexes =
                new Indexes(
                        member.store,
                        member.stores.state().indexes(),
                        new Budget(() -> Long.MAX_VALUE),
                        guard,
                        member.environment.environment());

        service =
                new BrowseService(
                        new StateReader(
                                member.store, reads, new ResponseBuilder(memory, browsing), guard),
                        member.store.history(),
                        indexes,
                        member.timer::nanoTime);
    }

    /** A client with a name, while authentication is off. */
    static Caller user(String name) {
        return caller(name, () -> AuthState.OFF);
    }

    /** A client with the permissions of a user. */
    Caller signedIn(String name) {
        return caller(name, member.stores.auth()::state);
    }

    private static Caller caller(String name, Supplier<AuthState> state) {
        var user = new Principal(Author.newBuilder().setUser(name).build());
        var access =
                new Caller.Rules(
                        state,
                        (lease, from) -> null,
                        executor -> CompletableFuture.completedFuture(null));
        return new Callers(
                        access,
                        (credentials, origin, executor) -> CompletableFuture.completedFuture(user),
                        new AuditTrail(AuditLog.OFF, () -> 0))
                .authenticate(Credentials.NONE, new Origin("", "test"), Runnable::run)
                .toCompletableFuture()
                .join();
    }

    void put(ByteString key, ByteString value) {
        member.carryOut(
                Command.newBuilder()
                        .setPut(PutRequest.newBuilder().setKey(key).setValue(value))
                        .build());
    }

    void delete(ByteString key) {
        member.carryOut(
                Command.newBuilder()
                        .setDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                        .build());
    }

    /** Applies what is proposed until the answer is there. */
    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> answer = stage.toCompletableFuture();
        for (int i = 0; i < 1_000 && !answer.isDone(); i++) {
            member.applySent();
        }
        assertThat(answer).isCompleted();
        return answer.join();
    }
}
