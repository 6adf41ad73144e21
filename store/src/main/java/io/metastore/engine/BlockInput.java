package io.metastore.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Reads the output of {@link BlockOutput}. Verifies each block before it returns any of its bytes.
 */
final class BlockInput {
    private final Path file;
    private final FileChannel channel;
    private final long fileBytes;
    private final CRC32C total = new CRC32C();
    private final ByteBuffer block = ByteBuffer.allocate(BlockOutput.PAYLOAD_BYTES_MAX).limit(0);

    /** The file offset of the last part that was read, for error messages. */
    private long partStart;

    private long offset;
    private boolean ended;

    BlockInput(Path file, FileChannel channel) throws IOException {
        this.file = file;
        this.channel = channel;
        this.fileBytes = channel.size();
    }

    /** Reads bytes outside of blocks. */
    ByteBuffer readPlain(int length) throws IOException {
        partStart = offset;
        ByteBuffer bytes = ByteBuffer.allocate(length);
        readFully(bytes);
        total.update(bytes.duplicate());
        return bytes;
    }

    /** Whether more bytes follow in blocks. Returns false after the end marker. */
    boolean hasMore() throws IOException {
        if (!block.hasRemaining() && !ended) {
            readBlock();
        }
        return !ended;
    }

    /** Fills the array from the blocks. */
    void read(byte[] bytes) throws IOException {
        int done = 0;
        while (done < bytes.length) {
            if (!hasMore()) {
                throw corrupt("the rows end in the middle of a row");
            }
            int part = Math.min(block.remaining(), bytes.length - done);
            block.get(bytes, done, part);
            done += part;
        }
    }

    /** Throws if anything follows. */
    void expectEnd() throws IOException {
        partStart = offset;
        long size = channel.size();
        if (size != offset) {
            throw corrupt((size - offset) + " bytes follow the end");
        }
    }

    /** The CRC32C of everything read so far, without block headers. */
    int totalChecksum() {
        return (int) total.getValue();
    }

    /** The size of the file when reading started. Cached, because every row needs it. */
    long fileBytes() {
        return fileBytes;
    }

    CorruptSnapshotException corrupt(String what) {
        return new CorruptSnapshotException(
                "snapshot %s is corrupt at offset %d: %s".formatted(file, partStart, what));
    }

    private void readBlock() throws IOException {
        partStart = offset;
        int length = readInt();
        if (length == 0) {
            ended = true;
            return;
        }
        if (length < 0 || length > BlockOutput.PAYLOAD_BYTES_MAX) {
            throw corrupt("impossible block length " + length);
        }
        int expected = readInt();
        readFully(block.clear().limit(length));
        CRC32C checksum = new CRC32C();
        checksum.update(block.array(), 0, length);
        if ((int) checksum.getValue() != expected) {
            throw corrupt("wrong checksum of a block of " + length + " bytes");
        }
        total.update(block.array(), 0, length);
    }

    private int readInt() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES);
        readFully(bytes);
        return bytes.getInt();
    }

    private void readFully(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            int read = channel.read(bytes);
            if (read < 0) {
                throw corrupt("the file ends too early, after " + offset + " bytes");
            }
            offset += read;
        }
        bytes.flip();
    }
}
