package io.metastore.node.browse;

import static io.metastore.node.browse.StateFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.command.Command;
import io.metastore.node.access.Caller;
import io.metastore.query.Query;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What alice sees, who may read the keys below {@code a/} and write none. */
final class PermissionsTest {
    private static final ByteString ALL = ByteString.EMPTY;

    private final BrowseFixture member = new BrowseFixture(Runnable::run);
    private Caller alice;

    @BeforeEach
    void permit() {
        member.put(bytes("a/1"), bytes("mine"));
        member.put(bytes("b/1"), bytes("mine, says bob"));
        Command.Builder role = Command.newBuilder();
        role.getAuthRoleAddBuilder().setName("reader");
        Command.Builder permission = Command.newBuilder();
        permission
                .getAuthRoleGrantPermissionBuilder()
                .setName("reader")
                .getPermBuilder()
                .setPermType(Permission.Type.READ)
                .setKey(bytes("a/"))
                .setRangeEnd(bytes("a0"));
        member.member.carryOut(role.build());
        member.member.carryOut(permission.build());
        addUser("root", "root");
        addUser("alice", "reader");
        member.member.carryOut(
                Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance()).build());
        alice = member.signedIn("alice");
    }

    private void addUser(String name, String role) {
        Command.Builder user = Command.newBuilder();
        user.getAuthUserAddBuilder().setName(name).getOptionsBuilder().setNoPassword(true);
        Command.Builder grant = Command.newBuilder();
        grant.getAuthUserGrantRoleBuilder().setUser(name).setRole(role);
        member.member.carryOut(user.build());
        member.member.carryOut(grant.build());
    }

    @Test
    void levels_counts_changes_and_searches_show_the_readable_keys_and_say_so() {
        LevelRequest level = new LevelRequest(ALL, bytes("/"), ALL, 10, false, ReadPoint.NEWEST);
        Level shown = member.await(member.service.children(level, alice));
        assertThat(shown.entries()).containsExactly(new LevelEntry.Folder(bytes("a/")));
        assertThat(shown.restricted()).isTrue();

        CountRequest count = new CountRequest(bytes("a"), bytes("z"), ReadPoint.NEWEST);
        KeyCount counted = member.await(member.service.count(count, alice));
        assertThat(counted.keys()).isEqualTo(1);

        ChangesRequest changes = new ChangesRequest(ALL, 1, 0, false, false);
        assertThat(member.await(member.service.changesOf(changes, alice)).changes()).hasSize(1);

        FindRequest find =
                new FindRequest(
                        ALL,
                        bytes("mine"),
                        FindRequest.Where.BOTH,
                        ALL,
                        10,
                        ReadPoint.NEWEST,
                        Query.NONE);
        assertThat(member.await(member.service.find(find, alice)).hits()).hasSize(1);
    }

    @Test
    void the_history_of_a_key_needs_the_right_to_read_it() {
        assertThat(member.await(history("a/1")).changes()).hasSize(1);
        assertDenied(history("b/1"));
    }

    @Test
    void changes_are_not_even_looked_for_without_any_right() {
        Command.Builder compaction = Command.newBuilder();
        compaction.getCompactionBuilder().setRevision(3);
        member.member.carryOut(compaction.build());

        assertDenied(
                member.service.changesOf(
                        new ChangesRequest(bytes("b/"), 1, 0, false, false), alice));
    }

    private CompletionStage<KeyHistory> history(String key) {
        return member.service.history(new KeyHistoryRequest(bytes(key), 0, 10, true, false), alice);
    }

    private static void assertDenied(CompletionStage<?> answer) {
        assertThat(answer.toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining(EtcdError.PERMISSION_DENIED.message());
    }
}
