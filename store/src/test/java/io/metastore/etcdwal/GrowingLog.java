package io.metastore.etcdwal;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.metastore.etcdwal.format.WalRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/** Appends records to a file of a log, as etcd would. */
public final class GrowingLog {
    private static final int HEADER_BYTES = 8;

    private final Path file;
    private final ByteBuffer content;
    private final RollingChecksum checksum = new RollingChecksum();

    public GrowingLog(Path file) throws IOException {
        this.file = file;
        this.content = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        while (content.getLong(content.position()) != 0) {
            int length = (int) content.getLong();
            checksum.update(
                    WalRecord.parseFrom(content.slice(content.position(), length)).getData());
            content.position(content.position() + padded(length));
        }
    }

    /** Writes one more record; the file has room for a few. */
    public void append(int type, MessageLite message) throws IOException {
        ByteString data = message.toByteString();
        checksum.update(data);
        byte[] record =
                WalRecord.newBuilder()
                        .setType(type)
                        .setCrc(checksum.value())
                        .setData(data)
                        .build()
                        .toByteArray();
        int padding = padded(record.length) - record.length;
        long header = padding == 0 ? 0 : (0x80L | padding) << 56;
        content.putLong(header | record.length).put(record).put(new byte[padding]);
        Files.write(file, content.array());
    }

    private static int padded(int length) {
        return (length + HEADER_BYTES - 1) / HEADER_BYTES * HEADER_BYTES;
    }
}
