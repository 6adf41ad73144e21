package io.metastore.tests.releases;

import static io.metastore.tests.client.Refusal.assertRefused;
import static io.metastore.tests.client.Requests.bytes;
import static io.metastore.tests.client.Requests.prefixEnd;
import static io.metastore.tests.client.Requests.put;

import io.grpc.Status.Code;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;

/** Creates users, and signs them in. */
public final class Users {
    public static final String ROOT = "root";

    private Users() {}

    /** Adds the user root and enables authentication. */
    public static void enable(Client client) {
        add(client, ROOT);
        client.auth().authEnable(AuthEnableRequest.getDefaultInstance());
    }

    /** Adds a user with a role of the same name, which may read and write below {@code NAME/}. */
    static void add(Client root, String name) {
        root.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
        permit(root, name, Permission.Type.READWRITE, name + "/");
        root.auth()
                .userAdd(
                        AuthUserAddRequest.newBuilder()
                                .setName(name)
                                .setPassword(password(name))
                                .build());
        root.auth()
                .userGrantRole(
                        AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
    }

    static void permit(Client root, String role, Permission.Type type, String prefix) {
        var permission =
                Permission.newBuilder()
                        .setPermType(type)
                        .setKey(bytes(prefix))
                        .setRangeEnd(prefixEnd(prefix));
        root.auth()
                .roleGrantPermission(
                        AuthRoleGrantPermissionRequest.newBuilder()
                                .setName(role)
                                .setPerm(permission)
                                .build());
    }

    public static String token(Client client, String name) {
        var request =
                AuthenticateRequest.newBuilder().setName(name).setPassword(password(name)).build();
        return Await.answer(() -> client.auth().authenticate(request)).getToken();
    }

    /** The flags with which a tool signs in. */
    public static String flag(String name) {
        return "--user=" + name + ":" + password(name);
    }

    /**
     * The password of the user is accepted, and the role is in effect.
     *
     * @param client one that has not signed in
     */
    static void assertConfined(Client client, String name) {
        Client user = client.signedIn(token(client, name));
        Await.answer(() -> user.kv().put(put(name + "/own", "v")));
        assertRefused(Code.PERMISSION_DENIED, () -> user.kv().put(put("foreign", "v")));
    }

    public static String password(String name) {
        return "password-of-" + name;
    }
}
