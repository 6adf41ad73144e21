package io.metastore.apply;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.command.Command;
import io.metastore.command.CommandList;
import io.metastore.level.CommandFields;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A decoded log entry. It is encoded as a fixed header and a serialized {@link CommandList}.
 *
 * @param proposerId identifies the process that proposed the entry. Each start of a member gets a
 *     new random id
 * @param sequence the number of the entry for this proposer. An entry with the same two numbers is
 *     a retry
 * @param leaseClockMillis the lease clock when the leader appended the entry
 * @param unixSeconds the wall clock of the leader at that moment; 0 if it has not told it
 */
public record Entry(
        long proposerId,
        long sequence,
        long leaseClockMillis,
        List<Command> commands,
        long unixSeconds) {
    /** Size of the header: proposer, sequence and lease clock, eight bytes each, big-endian. */
    public static final int HEADER_BYTES = 3 * Long.BYTES;

    private static final int LEASE_CLOCK_OFFSET = 2 * Long.BYTES;

    /**
     * Decodes an entry. The commands refer to {@code bytes} instead of copying them.
     *
     * @throws IllegalStateException if the bytes are not an entry, which means that the log is
     *     corrupt, or if they have a field that this version does not know
     */
    public static Entry parse(byte[] bytes) {
        if (bytes.length < HEADER_BYTES) {
            throw new IllegalStateException(
                    "log entry of " + bytes.length + " bytes has no header");
        }
        ByteBuffer header = ByteBuffer.wrap(bytes);
        int length = bytes.length - HEADER_BYTES;
        CodedInputStream body =
                UnsafeByteOperations.unsafeWrap(bytes, HEADER_BYTES, length).newCodedInput();
        body.enableAliasing(true);
        body.setRecursionLimit(CommandFields.NESTING_MAX);
        try {
            CommandList list = CommandList.parseFrom(body);
            CommandFields.requireKnown(CodedInputStream.newInstance(bytes, HEADER_BYTES, length));
            return new Entry(
                    header.getLong(),
                    header.getLong(),
                    header.getLong(),
                    list.getCommandsList(),
                    list.getUnixSeconds());
        } catch (IOException e) {
            throw new IllegalStateException("log entry cannot be decoded", e);
        }
    }

    /** Sets the lease clock of an encoded entry. The leader does this when it appends the entry. */
    public static void stamp(byte[] bytes, long leaseClockMillis) {
        ByteBuffer.wrap(bytes).putLong(LEASE_CLOCK_OFFSET, leaseClockMillis);
    }

    /** A copy of an encoded entry with the wall clock of the leader; for 0, the entry itself. */
    public static byte[] timed(byte[] bytes, long unixSeconds) {
        if (unixSeconds <= 0) {
            return bytes;
        }
        byte[] field = CommandList.newBuilder().setUnixSeconds(unixSeconds).build().toByteArray();
        return ByteBuffer.allocate(bytes.length + field.length).put(bytes).put(field).array();
    }
}
