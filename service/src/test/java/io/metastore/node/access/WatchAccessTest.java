package io.metastore.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.auth.AuthStore;
import io.metastore.command.Author;
import io.metastore.command.Command;
import io.metastore.log.AuditLog;
import io.metastore.mvcc.HistoryFinder;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.HistorySpans;
import io.metastore.mvcc.PreviousVersions;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.sharing.Budget;
import io.metastore.watch.History;
import io.metastore.watch.WatchEnvironment;
import io.metastore.watch.WatchHub;
import io.metastore.watch.WatchLimits;
import io.metastore.watch.WatchSink;
import io.metastore.watch.WatchTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A watch of a user whose proof is limited to an auth revision, as a JSON Web Token is. */
class WatchAccessTest {
    private final ReplicaFixture member = new ReplicaFixture(1);
    private final AuthStore users = member.stores.auth();
    private final Received received = new Received();

    @Test
    void only_the_loss_of_the_permission_ends_a_watch() {
        member.lead(1);
        addUser("root");
        addUser("alice");
        change(Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance()));
        WatchHub hub =
                new WatchHub(
                        new WatchEnvironment(
                                new NoHistory(),
                                revision -> ResponseHeader.getDefaultInstance(),
                                AmpleMemory.pages(Runnable::run),
                                new Random(1),
                                new Budget(() -> Long.MAX_VALUE),
                                WatchTime.FREE,
                                AmpleMemory.watchers()),
                        WatchLimits.defaults(),
                        1);
        users.onChange(hub::permissionsChanged);
        WatchCreateRequest request =
                WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        WatchAccess.create(hub.open(received, Runnable::run), request, alice());

        addUser("bob");
        assertThat(received.responses).hasSize(1);
        assertThat(received.responses.get(0).getCanceled()).isFalse();

        Command.Builder revocation = Command.newBuilder();
        revocation.getAuthUserRevokeRoleBuilder().setName("alice").setRole("root");
        change(revocation);
        assertThat(received.responses).hasSize(2);
        assertThat(received.responses.get(1).getCanceled()).isTrue();
    }

    private Caller alice() {
        long revision = users.state().revision();
        return new Caller(
                new Principal(
                        Author.newBuilder().setUser("alice").setAuthRevision(revision).build()),
                new Origin("", "test"),
                Runnable::run,
                new Caller.Rules(
                        users::state,
                        (lease, from) -> null,
                        executor -> CompletableFuture.completedFuture(null)),
                new AuditTrail(AuditLog.OFF, () -> 0));
    }

    private void addUser(String name) {
        Command.Builder user = Command.newBuilder();
        user.getAuthUserAddBuilder().setName(name);
        change(user);
        Command.Builder grant = Command.newBuilder();
        grant.getAuthUserGrantRoleBuilder().setUser(name).setRole("root");
        change(grant);
    }

    private void change(Command.Builder command) {
        member.carryOut(command.setAuthor(Author.newBuilder().setMember(true)).build());
    }

    private static final class Received implements WatchSink {
        private final List<WatchResponse> responses = new ArrayList<>();

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void send(WatchResponse response) {
            responses.add(response);
        }

        @Override
        public void fail(EtcdError error) {
            throw error.exception();
        }
    }

    private static final class NoHistory implements History {
        @Override
        public HistoryPage read(HistoryRequest request, PreviousVersions previous) {
            throw new IllegalStateException("the watch begins now");
        }

        @Override
        public Optional<HistorySpans> lookUp(HistoryFinder.Lookup lookup) {
            throw new IllegalStateException("nobody is behind");
        }

        @Override
        public long scan(long fromRevision, long toRevision, HistoryFinder.Visitor visitor) {
            throw new IllegalStateException("nobody is behind");
        }

        @Override
        public long compactRevision() {
            return 0;
        }
    }
}
