package io.metastore.member;

import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.command.LastReplacement;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of members: one row per member, and a marker in META for each removed member. */
public final class MemberRows {
    private static final byte[] REMOVED = "removed/".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] REPLACEMENT = "replacement".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NOTHING = {};

    private MemberRows() {}

    /** The members, in ascending order of their ids. Fails if a row is damaged. */
    public static List<Member> all(View view) {
        return view.list(Keyspace.MEMBER, NOTHING, null, row -> decode(row.value()));
    }

    static @Nullable Member find(View view, long id) {
        byte[] row = view.get(Keyspace.MEMBER, idBytes(id));
        return row == null ? null : decode(row);
    }

    static void put(WriteBatch batch, Member member) {
        batch.put(Keyspace.MEMBER, idBytes(member.getID()), member.toByteArray());
    }

    static void remove(WriteBatch batch, long id) {
        batch.delete(Keyspace.MEMBER, idBytes(id));
        batch.put(Keyspace.META, removedKey(id), NOTHING);
    }

    public static boolean isRemoved(View view, long id) {
        return view.get(Keyspace.META, removedKey(id)) != null;
    }

    static void put(WriteBatch batch, LastReplacement replacement) {
        batch.put(Keyspace.META, REPLACEMENT, replacement.toByteArray());
    }

    static LastReplacement lastReplacement(View view) {
        byte[] row = view.get(Keyspace.META, REPLACEMENT);
        try {
            return LastReplacement.parseFrom(row == null ? NOTHING : row);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the last replacement cannot be decoded", e);
        }
    }

    private static byte[] removedKey(long id) {
        return ByteBuffer.allocate(REMOVED.length + Long.BYTES).put(REMOVED).putLong(id).array();
    }

    private static byte[] idBytes(long id) {
        return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
    }

    private static Member decode(byte[] row) {
        try {
            return Member.parseFrom(row);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("member record cannot be decoded", e);
        }
    }
}
