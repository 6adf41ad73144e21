package io.metastore.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.authpb.User;
import io.metastore.jdk.Digests;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A user, and what follows from the user's password and roles.
 *
 * @param credential identifies the password without revealing it; 0 if there is none
 */
public record Account(User user, long credential, Rights rights) {
    static Account of(User user, Rights rights) {
        return new Account(user, credential(user.getPassword()), rights);
    }

    /** The bcrypt hash of the password; empty if the user cannot sign in with one. */
    public ByteString passwordHash() {
        return user.getOptions().getNoPassword() ? ByteString.EMPTY : user.getPassword();
    }

    /** The names of the user's roles, ascending. */
    public List<String> roles() {
        return user.getRolesList();
    }

    private static long credential(ByteString hash) {
        if (hash.isEmpty()) {
            return 0;
        }

        byte[] digest = Digests.sha256().digest(hash.toByteArray());
        return Math.max(1, ByteBuffer.wrap(digest).getLong() & Long.MAX_VALUE);
    }
}
