package io.metastore.tests.auth;

import static io.metastore.tests.client.Refusal.assertRefused;
import static io.metastore.tests.client.Requests.bytes;
import static io.metastore.tests.client.Requests.compact;
import static io.metastore.tests.client.Requests.delete;
import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.prefixEnd;
import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.revoke;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status.Code;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthGrpc.AuthBlockingStub;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.WatchStream;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.junit.OnCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alice may read and write below one prefix, and root may do everything, at every member. */
@OnCluster(members = 3)
@Tag("tenant")
@Tag("real-time")
final class AuthIT {
    private static final String DENIED = "etcdserver: permission denied";
    private static final String NO_USER = "etcdserver: user name is empty";

    private final Launcher launcher;

    AuthIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void users_do_what_their_roles_permit_and_nothing_else() {
        Cluster cluster = launcher.steady().start("--bcrypt-cost", "4");
        Client first = cluster.client();
        Client other = cluster.member(1).client();
        if (launcher.setup().inTenant()) {
            // Otherwise anybody could enter the tenant, so it could have no passwords.
            AuthBlockingStub ofDefault = cluster.member(0).administrator().auth();
            addUser(ofDefault, "root", "root");
            ofDefault.authEnable(AuthEnableRequest.getDefaultInstance());
        }
        prepare(first.auth());

        Client root = other.signedIn(signIn(first, "root"));
        Client alice = other.signedIn(signIn(first, "alice"));
        assertThatNobodyGetsIn(other);
        assertThatAliceStaysInHerPrefix(root, alice);
        assertThatOnlyRootAdministers(root, alice);

        root.auth().authDisable(AuthDisableRequest.getDefaultInstance());
        assertThat(first.kv().range(get("app/a")).getCount()).isEqualTo(1);
    }

    private static void prepare(AuthBlockingStub auth) {
        assertRefused(
                Code.FAILED_PRECONDITION,
                "etcdserver: authentication is not enabled",
                () -> auth.authenticate(credentials("root", "root")));
        assertRefused(
                Code.FAILED_PRECONDITION,
                "etcdserver: root user does not exist",
                () -> auth.authEnable(AuthEnableRequest.getDefaultInstance()));
        auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("app").build());
        auth.roleGrantPermission(
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("app")
                        .setPerm(
                                Permission.newBuilder()
                                        .setPermType(Permission.Type.READWRITE)
                                        .setKey(bytes("app/"))
                                        .setRangeEnd(prefixEnd("app/")))
                        .build());
        addUser(auth, "root", "root");
        addUser(auth, "alice", "app");
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
        assertThat(auth.authStatus(AuthStatusRequest.getDefaultInstance()).getAuthRevision())
                .isEqualTo(7);
    }

    private static void addUser(AuthBlockingStub auth, String name, String role) {
        auth.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(name).build());
        auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(role).build());
    }

    private static AuthenticateRequest credentials(String user, String password) {
        return AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
    }

    private static String signIn(Client client, String user) {
        return client.auth().authenticate(credentials(user, user)).getToken();
    }

    private static void assertThatNobodyGetsIn(Client client) {
        assertRefused(
                Code.INVALID_ARGUMENT,
                "etcdserver: authentication failed, invalid user ID or password",
                () -> client.auth().authenticate(credentials("alice", "wrong")));
        assertRefused(Code.INVALID_ARGUMENT, NO_USER, () -> client.kv().range(get("app/a")));
        assertRefused(Code.INVALID_ARGUMENT, NO_USER, () -> client.kv().put(put("app/a", "1")));
        assertRefused(
                Code.UNAUTHENTICATED,
                "etcdserver: invalid auth token",
                () -> client.signedIn("nonsense").kv().range(get("app/a")));
    }

    private static void assertThatAliceStaysInHerPrefix(Client root, Client alice) {
        alice.kv().put(put("app/a", "1"));
        assertThat(alice.kv().range(get("app/a")).getCount()).isEqualTo(1);
        assertRefused(Code.PERMISSION_DENIED, DENIED, () -> alice.kv().put(put("b", "1")));
        assertRefused(Code.PERMISSION_DENIED, DENIED, () -> alice.kv().range(get("b")));
        assertRefused(Code.PERMISSION_DENIED, DENIED, () -> alice.kv().deleteRange(delete("b")));

        long lease = alice.lease().leaseGrant(grant(60)).getID();
        root.kv().put(put("b", "1", lease));
        assertRefused(
                Code.PERMISSION_DENIED, DENIED, () -> alice.lease().leaseRevoke(revoke(lease)));

        try (WatchStream watch = alice.watch()) {
            WatchResponse refused =
                    watch.create(WatchCreateRequest.newBuilder().setKey(bytes("b")).build());
            assertThat(refused.getWatchId()).isEqualTo(-1);
            assertThat(refused.getCanceled()).isTrue();
            assertThat(refused.getCancelReason())
                    .isEqualTo("rpc error: code = PermissionDenied desc = " + DENIED);
        }
    }

    private static void assertThatOnlyRootAdministers(Client root, Client alice) {
        AuthUserListRequest users = AuthUserListRequest.getDefaultInstance();
        assertRefused(Code.PERMISSION_DENIED, DENIED, () -> alice.auth().userList(users));
        assertRefused(Code.PERMISSION_DENIED, DENIED, () -> alice.kv().compact(compact(1)));
        assertThat(root.auth().userList(users).getUsersList()).containsExactly("alice", "root");
        assertThat(
                        alice.cluster()
                                .memberList(MemberListRequest.getDefaultInstance())
                                .getMembersList())
                .hasSize(3);
        assertRefused(
                Code.INVALID_ARGUMENT,
                "etcdserver: invalid auth management",
                () ->
                        root.auth()
                                .userDelete(
                                        AuthUserDeleteRequest.newBuilder()
                                                .setName("root")
                                                .build()));
    }
}
