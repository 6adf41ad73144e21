package io.metastore.alarm;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The rows of alarms in META. Their keys are a prefix, the member id in eight bytes, and the alarm
 * type in one byte; their values are empty. They sort by member, then by type.
 */
public final class AlarmRows {
    static final byte[] EMPTY = {};

    private static final byte[] PREFIX = "alarm/".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PREFIX_END = "alarm0".getBytes(StandardCharsets.US_ASCII);
    private static final int KEY_BYTES = PREFIX.length + Long.BYTES + 1;

    private AlarmRows() {}

    static byte[] key(AlarmMember alarm) {
        return ByteBuffer.allocate(KEY_BYTES)
                .put(PREFIX)
                .putLong(alarm.getMemberID())
                .put((byte) alarm.getAlarmValue())
                .array();
    }

    /** All alarms in a state, in the order of their rows. */
    public static List<AlarmMember> all(View view) {
        return List.copyOf(view.list(Keyspace.META, PREFIX, PREFIX_END, row -> decode(row.key())));
    }

    private static AlarmMember decode(byte[] key) {
        if (key.length != KEY_BYTES) {
            throw new IllegalStateException("alarm row with a key of " + key.length + " bytes");
        }
        ByteBuffer fields = ByteBuffer.wrap(key, PREFIX.length, Long.BYTES + 1);
        return AlarmMember.newBuilder()
                .setMemberID(fields.getLong())
                .setAlarmValue(fields.get())
                .build();
    }
}
