package io.metastore.node.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.node.SoloMember;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Credentials;
import io.metastore.node.access.Credentials.Password;
import io.metastore.node.access.Origin;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients of a whole member on which authentication is on. */
@Tag("slow")
class SignInTest {
    private static final Origin CLIENT = new Origin("192.0.2.1:5000", "test");
    private static final Caller OPERATOR = Caller.ofMember(Runnable::run);

    private static SoloMember member;
    private static AuthService users;

    @BeforeAll
    static void enable() throws Exception {
        member = new SoloMember();
        users = member.node().tenant().authentication().service();
        for (String name : new String[] {"root", "alice"}) {
            await(
                    users.userAdd(
                            AuthUserAddRequest.newBuilder()
                                    .setName(name)
                                    .setPassword(name + "'s")
                                    .build(),
                            OPERATOR));
        }
        await(
                users.userGrantRole(
                        AuthUserGrantRoleRequest.newBuilder()
                                .setUser("root")
                                .setRole("root")
                                .build(),
                        OPERATOR));
        await(users.enable(AuthEnableRequest.getDefaultInstance(), OPERATOR));
    }

    @AfterAll
    static void close() {
        member.close();
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static Caller caller(Credentials credentials) {
        return await(
                member.node().tenant().callers().authenticate(credentials, CLIENT, Runnable::run));
    }

    private static String token(String user) {
        AuthenticateRequest request =
                AuthenticateRequest.newBuilder().setName(user).setPassword(user + "'s").build();
        Caller anonymous = member.node().tenant().callers().anonymous(CLIENT, Runnable::run);
        return await(
                        member.node()
                                .tenant()
                                .authentication()
                                .signIn()
                                .authenticate(request, anonymous))
                .getToken();
    }

    @Test
    void a_token_and_a_password_lead_to_the_same_user() {
        assertThat(caller(Credentials.of(token("alice"), null, null)).principal().user())
                .isEqualTo("alice");
        assertThat(
                        caller(Credentials.of(null, "Bearer " + token("alice"), null))
                                .principal()
                                .user())
                .isEqualTo("alice");
        assertThat(
                        caller(new Credentials(null, new Password("alice", "alice's"), null))
                                .principal()
                                .user())
                .isEqualTo("alice");
    }

    @Test
    void wrong_credentials_are_refused() {
        assertThatThrownBy(() -> caller(Credentials.of("nonsense", null, null)))
                .hasMessageContaining(EtcdError.INVALID_AUTH_TOKEN.message());
        for (String user : new String[] {"alice", "nobody", ""}) {
            assertThatThrownBy(
                            () -> caller(new Credentials(null, new Password(user, "wrong"), null)))
                    .hasMessageContaining(EtcdError.AUTH_FAILED.message());
        }
    }

    @Test
    void a_certificate_counts_if_there_is_nothing_else() {
        assertThat(caller(new Credentials(null, null, "root")).principal().user())
                .isEqualTo("root");
        assertThat(caller(Credentials.of(token("alice"), null, "root")).principal().user())
                .isEqualTo("alice");
    }

    @Test
    void users_see_themselves_and_root_sees_all() {
        Caller alice = caller(Credentials.of(token("alice"), null, null));
        Caller root = caller(Credentials.of(token("root"), null, null));
        AuthUserGetRequest self = AuthUserGetRequest.newBuilder().setName("alice").build();
        AuthUserGetRequest other = AuthUserGetRequest.newBuilder().setName("root").build();

        assertThat(await(users.userGet(self, alice)).getRolesList()).isEmpty();
        assertThatThrownBy(() -> await(users.userGet(other, alice)))
                .hasMessageContaining(EtcdError.PERMISSION_DENIED.message());
        assertThat(
                        await(users.userList(AuthUserListRequest.getDefaultInstance(), root))
                                .getUsersList())
                .contains("alice", "root");
    }

    @Test
    void everybody_may_ask_whether_authentication_is_on() {
        Caller nobody = caller(Credentials.NONE);
        assertThat(await(users.status(AuthStatusRequest.getDefaultInstance(), nobody)).getEnabled())
                .isTrue();
    }

    @Test
    void services_ask_for_permissions() {
        PutRequest put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setPrevKv(true)
                        .build();
        Caller alice = caller(Credentials.of(token("alice"), null, null));

        assertThatThrownBy(
                        () -> await(member.node().tenant().kv().put(put, caller(Credentials.NONE))))
                .hasMessageContaining(EtcdError.USER_EMPTY.message());
        assertThatThrownBy(() -> await(member.node().tenant().kv().put(put, alice)))
                .hasMessageContaining(EtcdError.PERMISSION_DENIED.message());
        assertThat(alice.readable(io.metastore.mvcc.row.KeyRange.everything())).isEmpty();
        await(
                member.node()
                        .tenant()
                        .kv()
                        .put(put, caller(Credentials.of(token("root"), null, null))));
        assertThat(Permission.Type.READ.getNumber()).isZero();
    }
}
