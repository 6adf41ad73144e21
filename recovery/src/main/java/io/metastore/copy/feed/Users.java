package io.metastore.copy.feed;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.feed.Access;
import io.metastore.feed.AccessVersion;

/**
 * The versions of users and roles. Turning authentication on is the one change without a revision.
 */
public final class Users {
    private static final ByteString REVISION = ByteString.copyFromUtf8("auth/authRevision");
    private static final ByteString ENABLED = ByteString.copyFromUtf8("auth/authEnabled");

    private Users() {}

    public static AccessVersion version(long revision, boolean enabled) {
        return AccessVersion.newBuilder()
                .setRevision(Math.max(1, revision))
                .setEnabled(enabled)
                .build();
    }

    public static AccessVersion version(StandbyStatusResponse standby) {
        return version(standby.getAuthRevision(), standby.getAuthEnabled());
    }

    public static AccessVersion version(Access users) {
        long revision = 1;
        boolean enabled = false;
        for (Access.Row row : users.getRowsList()) {
            ByteString value = row.getValue();
            if (row.getKey().equals(REVISION) && value.size() == Long.BYTES) {
                revision = value.asReadOnlyByteBuffer().getLong();
            } else if (row.getKey().equals(ENABLED)) {
                enabled = value.size() == 1 && value.byteAt(0) == 1;
            }
        }
        return version(revision, enabled);
    }

    public static boolean isOlder(AccessVersion one, AccessVersion other) {
        return one.getRevision() < other.getRevision()
                || (one.getRevision() == other.getRevision()
                        && !one.getEnabled()
                        && other.getEnabled());
    }
}
