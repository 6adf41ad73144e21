package io.metastore.node.auth;

import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.auth.Account;
import io.metastore.auth.AuthState;
import io.metastore.auth.AuthStore;
import io.metastore.command.Author;
import io.metastore.command.Command;
import io.metastore.node.ReplicaFixture;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;

/** A member on which authentication is on. The users are root and alice. */
final class UserFixture {
    final ReplicaFixture member = new ReplicaFixture(1);
    final AuthStore users = member.stores.auth();
    private long randomNumber = 1;

    UserFixture() {
        member.lead(1);
        add("root", "hash of root");
        add("alice", "hash of alice");
        Command.Builder grant = Command.newBuilder();
        grant.getAuthUserGrantRoleBuilder().setUser("root").setRole("root");
        change(grant);
        change(Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance()));
    }

    void add(String name, String hash) {
        Command.Builder command = Command.newBuilder();
        command.getAuthUserAddBuilder().setName(name).setHashedPassword(base64(hash));
        change(command);
    }

    void changePassword(String name, String hash) {
        Command.Builder command = Command.newBuilder();
        command.getAuthUserChangePasswordBuilder().setName(name).setHashedPassword(base64(hash));
        change(command);
    }

    /** Gives a user a role with one permission. */
    void grant(String user, Permission.Type type, String key) {
        Command.Builder role = Command.newBuilder();
        role.getAuthRoleAddBuilder().setName(user + key);
        change(role);
        Command.Builder permission = Command.newBuilder();
        permission
                .getAuthRoleGrantPermissionBuilder()
                .setName(user + key)
                .getPermBuilder()
                .setPermType(type)
                .setKey(com.google.protobuf.ByteString.copyFromUtf8(key));
        change(permission);
        Command.Builder grant = Command.newBuilder();
        grant.getAuthUserGrantRoleBuilder().setUser(user).setRole(user + key);
        change(grant);
    }

    void change(Command.Builder command) {
        member.carryOut(command.setAuthor(Author.newBuilder().setUser("root")).build());
    }

    AuthState state() {
        return users.state();
    }

    Account account(String name) {
        return Objects.requireNonNull(state().account(name));
    }

    TokenKey key() {
        return new TokenKey(users, member.proposals, this::random);
    }

    TokenUses uses() {
        return new TokenUses(users, member.proposals, key());
    }

    long random() {
        return randomNumber++;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
