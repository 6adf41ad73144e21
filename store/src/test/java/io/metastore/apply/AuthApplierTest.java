package io.metastore.apply;

import static io.metastore.apply.Requests.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthUserAddResponse;
import io.metastore.auth.AuthState;
import io.metastore.auth.AuthStore;
import io.metastore.command.AuthTokenKey;
import io.metastore.command.Author;
import io.metastore.command.Command;
import io.metastore.engine.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** The rules for users and roles, which are those of etcd. */
class AuthApplierTest {
    private final ApplyFixture fixture = new ApplyFixture();

    @Test
    void authentication_needs_a_root_user_with_the_role_root() {
        assertThat(fixture.refusal(enable())).isEqualTo(EtcdError.ROOT_USER_NOT_EXIST);
        change(addUser("root"));
        assertThat(fixture.refusal(enable())).isEqualTo(EtcdError.ROOT_ROLE_NOT_EXIST);
        change(grantRole("root", "root"));
        change(enable());

        assertThat(state().isEnabled()).isTrue();
    }

    @Test
    void each_change_but_enabling_has_a_revision_of_its_own() {
        assertThat(state().revision()).isEqualTo(1);
        change(addUser("root"), grantRole("root", "root"), enable());
        assertThat(state().revision()).isEqualTo(3);

        change(enable(), grantRole("root", "root"));
        assertThat(state().revision()).as("nothing changed").isEqualTo(3);

        change(disable(), disable());
        assertThat(state().isEnabled()).isFalse();
        assertThat(state().revision()).isEqualTo(4);
    }

    @Test
    void root_is_protected_while_authentication_is_on() {
        change(addUser("root"), addRole("root"), grantRole("root", "root"), enable());

        for (Command forbidden :
                new Command[] {
                    deleteUser("root"), deleteRole("root"), revokeRole("root", "root")
                }) {
            assertThat(fixture.refusal(byRoot(forbidden)))
                    .isEqualTo(EtcdError.INVALID_AUTH_MANAGEMENT);
        }
        change(disable(), deleteRole("root"), deleteUser("root"));
        assertThat(state().userNames()).isEmpty();
    }

    @Test
    void users_are_added_once_and_by_name() {
        assertThat(fixture.refusal(addUser(""))).isEqualTo(EtcdError.USER_EMPTY);
        change(addUser("alice"));
        assertThat(fixture.refusal(addUser("alice"))).isEqualTo(EtcdError.USER_EXISTS);
        assertThat(fixture.refusal(deleteUser("bob"))).isEqualTo(EtcdError.USER_NOT_FOUND);
        assertThat(fixture.refusal(password("bob", "x"))).isEqualTo(EtcdError.USER_NOT_FOUND);
    }

    @Test
    void a_new_password_has_a_new_credential() {
        change(addUser("alice"));
        long before = state().account("alice").credential();
        change(password("alice", "other"));

        assertThat(state().account("alice").credential()).isNotEqualTo(before).isPositive();
        assertThat(state().account("alice").passwordHash()).isEqualTo(bytes("other"));
    }

    @Test
    void a_user_without_password_never_gets_one() {
        Command.Builder addition = addUser("cn").toBuilder();
        addition.getAuthUserAddBuilder().getOptionsBuilder().setNoPassword(true);
        change(addition.build(), password("cn", "x"));

        assertThat(state().account("cn").passwordHash()).isEqualTo(ByteString.EMPTY);
    }

    @Test
    void roles_are_granted_and_revoked() {
        change(addUser("alice"));
        assertThat(fixture.refusal(grantRole("alice", "r"))).isEqualTo(EtcdError.ROLE_NOT_FOUND);
        assertThat(fixture.refusal(grantRole("bob", "r"))).isEqualTo(EtcdError.USER_NOT_FOUND);
        assertThat(fixture.refusal(addRole(""))).isEqualTo(EtcdError.ROLE_EMPTY);
        change(addRole("r"), addRole("b"), grantRole("alice", "r"), grantRole("alice", "b"));
        assertThat(fixture.refusal(addRole("r"))).isEqualTo(EtcdError.ROLE_EXISTS);
        assertThat(state().account("alice").roles()).containsExactly("b", "r");

        change(revokeRole("alice", "b"));
        assertThat(fixture.refusal(revokeRole("alice", "b"))).isEqualTo(EtcdError.ROLE_NOT_GRANTED);
        change(deleteRole("r"));
        assertThat(state().account("alice").roles()).isEmpty();
        assertThat(fixture.refusal(deleteRole("r"))).isEqualTo(EtcdError.ROLE_NOT_FOUND);
    }

    @Test
    void permissions_are_sorted_and_replaced() {
        assertThat(fixture.refusal(permission("r", Permission.Type.READ, "a", "")))
                .isEqualTo(EtcdError.ROLE_NOT_FOUND);
        change(
                addRole("r"),
                permission("r", Permission.Type.READ, "b", ""),
                permission("r", Permission.Type.READ, "a", "c"),
                permission("r", Permission.Type.WRITE, "b", ""));

        assertThat(state().role("r").getKeyPermissionList())
                .containsExactly(
                        range(Permission.Type.READ, "a", "c").build(),
                        range(Permission.Type.WRITE, "b", "").build());
    }

    @Test
    void a_permission_needs_a_range() {
        change(addRole("r"));
        Command.Builder nothing = Command.newBuilder();
        nothing.getAuthRoleGrantPermissionBuilder().setName("r");
        assertThat(fixture.refusal(nothing.build())).isEqualTo(EtcdError.PERMISSION_NOT_GIVEN);
        assertThat(fixture.refusal(permission("r", Permission.Type.READ, "", "")))
                .isEqualTo(EtcdError.INVALID_AUTH_MANAGEMENT);
        assertThat(fixture.refusal(permission("r", Permission.Type.READ, "b", "a")))
                .isEqualTo(EtcdError.INVALID_AUTH_MANAGEMENT);
        change(permission("r", Permission.Type.READ, "b", "\0"));
    }

    @Test
    void a_permission_is_revoked_by_its_range() {
        change(addRole("r"), permission("r", Permission.Type.READ, "a", "c"));
        assertThat(fixture.refusal(revokePermission("r", "a", "")))
                .isEqualTo(EtcdError.PERMISSION_NOT_GRANTED);
        change(revokePermission("r", "a", "c"));
        assertThat(state().role("r").getKeyPermissionList()).isEmpty();
    }

    @Test
    void the_first_token_key_counts_until_authentication_is_off() {
        change(addUser("root"), grantRole("root", "root"), enable(), tokenKey("1"), tokenKey("2"));
        assertThat(state().tokenKey()).isEqualTo(bytes("1"));

        change(disable());
        assertThat(state().tokenKey()).isEqualTo(ByteString.EMPTY);
        assertThat(fixture.rows(Keyspace.META)).noneMatch(row -> row.contains(hex("auth-token")));
    }

    @Test
    void a_restarted_member_knows_the_same() {
        change(
                addUser("root"),
                grantRole("root", "root"),
                addRole("r"),
                permission("r", Permission.Type.READ, "a", "c"),
                enable(),
                tokenKey("1"));
        AuthState loaded = new AuthStore(fixture.engine).state();

        assertThat(loaded.isEnabled()).isTrue();
        assertThat(loaded.revision()).isEqualTo(state().revision());
        assertThat(loaded.tokenKey()).isEqualTo(bytes("1"));
        assertThat(loaded.account("root").user()).isEqualTo(state().account("root").user());
        assertThat(loaded.role("r")).isEqualTo(state().role("r"));
    }

    @Test
    void responses_have_a_header() {
        fixture.apply(Requests.command(Requests.put("a", "1")));
        AuthUserAddResponse response = fixture.answer(addUser("alice"), AuthUserAddResponse.class);
        assertThat(response.getHeader().getRevision()).isEqualTo(2);
        assertThat(response.getHeader().getMemberId()).isEqualTo(ApplyFixture.MEMBER_ID);
    }

    private AuthState state() {
        return fixture.auth.state();
    }

    private void change(Command... commands) {
        for (Command command : commands) {
            fixture.answer(byRoot(command), Message.class);
        }
    }

    static Command byRoot(Command command) {
        return command.toBuilder().setAuthor(Author.newBuilder().setUser("root")).build();
    }

    static Command enable() {
        return Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance()).build();
    }

    static Command disable() {
        return Command.newBuilder().setAuthDisable(AuthDisableRequest.getDefaultInstance()).build();
    }

    private static Command tokenKey(String key) {
        return Command.newBuilder()
                .setAuthTokenKey(AuthTokenKey.newBuilder().setKey(bytes(key)))
                .build();
    }

    static Command addUser(String name) {
        Command.Builder command = Command.newBuilder();
        command.getAuthUserAddBuilder().setName(name).setHashedPassword(base64("hash"));
        return command.build();
    }

    static Command deleteUser(String name) {
        Command.Builder command = Command.newBuilder();
        command.getAuthUserDeleteBuilder().setName(name);
        return command.build();
    }

    static Command password(String name, String hash) {
        Command.Builder command = Command.newBuilder();
        command.getAuthUserChangePasswordBuilder().setName(name).setHashedPassword(base64(hash));
        return command.build();
    }

    static Command grantRole(String user, String role) {
        Command.Builder command = Command.newBuilder();
        command.getAuthUserGrantRoleBuilder().setUser(user).setRole(role);
        return command.build();
    }

    private static Command revokeRole(String user, String role) {
        Command.Builder command = Command.newBuilder();
        command.getAuthUserRevokeRoleBuilder().setName(user).setRole(role);
        return command.build();
    }

    static Command addRole(String name) {
        Command.Builder command = Command.newBuilder();
        command.getAuthRoleAddBuilder().setName(name);
        return command.build();
    }

    private static Command deleteRole(String name) {
        Command.Builder command = Command.newBuilder();
        command.getAuthRoleDeleteBuilder().setRole(name);
        return command.build();
    }

    static Command permission(String role, Permission.Type type, String key, String end) {
        Command.Builder command = Command.newBuilder();
        command.getAuthRoleGrantPermissionBuilder().setName(role).setPerm(range(type, key, end));
        return command.build();
    }

    private static Command revokePermission(String role, String key, String end) {
        Command.Builder command = Command.newBuilder();
        command.getAuthRoleRevokePermissionBuilder()
                .setRole(role)
                .setKey(bytes(key))
                .setRangeEnd(bytes(end));
        return command.build();
    }

    private static Permission.Builder range(Permission.Type type, String key, String end) {
        return Permission.newBuilder().setPermType(type).setKey(bytes(key)).setRangeEnd(bytes(end));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String hex(String text) {
        return java.util.HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }
}
