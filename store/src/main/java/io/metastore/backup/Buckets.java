package io.metastore.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.List;

/** The names and the encoding of numbers in etcd's files. */
final class Buckets {
    static final String ALARM = "alarm";
    static final String CLUSTER = "cluster";
    static final String KEY = "key";
    static final String LEASE = "lease";
    static final String MEMBERS = "members";
    static final String MEMBERS_REMOVED = "members_removed";
    static final String META = "meta";

    /** The auth buckets. An engine stores their rows unchanged. */
    static final List<String> AUTH = List.of("auth", "authRoles", "authUsers");

    static final String CONF_STATE = "confState";
    static final String CONSISTENT_INDEX = "consistent_index";
    static final String FINISHED_COMPACT = "finishedCompactRev";
    static final String SCHEDULED_COMPACT = "scheduledCompactRev";
    static final String STORAGE_VERSION = "storageVersion";
    static final String TERM = "term";

    private static final int REVISION_BYTES = 2 * Long.BYTES + 1;

    private Buckets() {}

    static byte[] text(String text) {
        return text.getBytes(US_ASCII);
    }

    static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    static long number(byte[] number) {
        if (number.length != Long.BYTES) {
            throw new CorruptBackupException("number of " + number.length + " bytes");
        }
        return ByteBuffer.wrap(number).getLong();
    }

    /**
     * Encodes a revision for the {@code meta} bucket: main revision, an underscore, and a sub
     * revision of 0.
     */
    static byte[] revision(long main) {
        return ByteBuffer.allocate(REVISION_BYTES).putLong(main).put((byte) '_').array();
    }

    static long mainRevision(byte[] revision) {
        if (revision.length < REVISION_BYTES) {
            throw new CorruptBackupException("revision of " + revision.length + " bytes");
        }
        return ByteBuffer.wrap(revision).getLong();
    }

    /** In the bucket {@code key}, the revision of a deletion has one more byte. */
    static boolean isTombstone(byte[] revision) {
        return revision.length > REVISION_BYTES;
    }

    static byte[] concat(String front, byte[] back) {
        byte[] first = text(front);
        return ByteBuffer.allocate(first.length + back.length).put(first).put(back).array();
    }
}
