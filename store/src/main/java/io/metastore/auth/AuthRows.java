package io.metastore.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.metastore.api.authpb.Role;
import io.metastore.api.authpb.User;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The rows of authentication. Users, roles and the status are in AUTH, in the format of etcd's
 * buckets. The key of tokens is in META, because etcd has none.
 */
final class AuthRows {
    private static final byte[] ENABLED = text("auth/authEnabled");
    private static final byte[] REVISION = text("auth/authRevision");
    private static final byte[] TOKEN_KEY = text("auth-token-key");
    private static final String USERS = "authUsers";
    private static final String ROLES = "authRoles";

    private AuthRows() {}

    static AuthState read(View view) {
        byte[] enabled = view.get(Keyspace.AUTH, ENABLED);
        byte[] revision = view.get(Keyspace.AUTH, REVISION);

        return new AuthState(
                enabled != null && enabled.length == 1 && enabled[0] == 1,
                revision == null ? 1 : ByteBuffer.wrap(revision).getLong(),
                usersAndRoles(view),
                tokenKey(view));
    }

    private static UsersAndRoles usersAndRoles(View view) {
        UsersAndRoles read = UsersAndRoles.NONE;
        for (var user : all(view, USERS, User.parser()).entrySet()) {
            read = read.with(user.getKey(), user.getValue());
        }
        for (var role : all(view, ROLES, Role.parser()).entrySet()) {
            read = read.with(role.getKey(), role.getValue());
        }
        return read;
    }

    static ByteString tokenKey(View view) {
        byte[] key = view.get(Keyspace.META, TOKEN_KEY);
        return key == null ? ByteString.EMPTY : ByteString.copyFrom(key);
    }

    static boolean isValid(String key, ByteString value) {
        try {
            if (key.startsWith(USERS + "/")) {
                var unused = User.parseFrom(value);
            } else if (key.startsWith(ROLES + "/")) {
                var unused = Role.parseFrom(value);
            }
            return !Arrays.equals(text(key), REVISION) || value.size() == Long.BYTES;
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    static void putEnabled(WriteBatch batch, boolean enabled) {
        batch.put(Keyspace.AUTH, ENABLED, new byte[] {(byte) (enabled ? 1 : 0)});
    }

    static void putRevision(WriteBatch batch, long revision) {
        byte[] row = ByteBuffer.allocate(Long.BYTES).putLong(revision).array();
        batch.put(Keyspace.AUTH, REVISION, row);
    }

    static void putTokenKey(WriteBatch batch, ByteString key) {
        if (key.isEmpty()) {
            batch.delete(Keyspace.META, TOKEN_KEY);
        } else {
            batch.put(Keyspace.META, TOKEN_KEY, key.toByteArray());
        }
    }

    static void put(WriteBatch batch, User user) {
        byte[] row = row(USERS, user.getName().toStringUtf8());
        batch.put(Keyspace.AUTH, row, user.toByteArray());
    }

    static void deleteUser(WriteBatch batch, String name) {
        batch.delete(Keyspace.AUTH, row(USERS, name));
    }

    static void put(WriteBatch batch, Role role) {
        byte[] row = row(ROLES, role.getName().toStringUtf8());
        batch.put(Keyspace.AUTH, row, role.toByteArray());
    }

    static void deleteRole(WriteBatch batch, String name) {
        batch.delete(Keyspace.AUTH, row(ROLES, name));
    }

    private static <T> Map<String, T> all(View view, String kind, Parser<T> parser) {
        Map<String, T> all = new HashMap<>();
        byte[] first = text(kind + "/");
        // The character after the slash.
        byte[] end = text(kind + "0");
        try (Cursor rows = view.scan(Keyspace.AUTH, first, end, Direction.FORWARD)) {
            while (rows.next()) {
                byte[] key = rows.key();
                String name = new String(key, first.length, key.length - first.length, UTF_8);
                all.put(name, parser.parseFrom(rows.value()));
            }
            return all;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a row of " + kind + " cannot be decoded", e);
        }
    }

    private static byte[] row(String kind, String name) {
        return text(kind + "/" + name);
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }
}
