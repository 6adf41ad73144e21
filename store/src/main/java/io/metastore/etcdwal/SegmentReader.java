package io.metastore.etcdwal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Reads the frames of a file. A frame has a length of eight bytes, the record, and zeros up to a
 * multiple of eight bytes. The rest of the file after the last frame is zeros. After a crash the
 * last frame may be incomplete; the log then ends before it.
 */
final class SegmentReader {
    private static final int HEADER_BYTES = 8;

    /** Disks write sectors of this size atomically. */
    private static final int SECTOR_BYTES = 512;

    private static final int BUFFER_BYTES = 256 * 1024;
    private static final int FRAME_BYTES_MAX = 1 << 30;
    private static final long LENGTH_MASK = 0x00FF_FFFF_FFFF_FFFFL;

    private final Segment segment;
    private final long size;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long bufferStart;
    private long position;
    private boolean torn;

    SegmentReader(Segment segment) throws IOException {
        this.segment = segment;
        this.size = segment.channel().size();
    }

    /** The offset of the next frame. */
    long position() {
        return position;
    }

    /** Whether the last frame is incomplete. */
    boolean isTorn() {
        return torn;
    }

    /**
     * Reads the next frame. Returns null at the end.
     *
     * @throws CorruptWalException if its length is damaged
     */
    @Nullable Frame next() throws IOException {
        long room = size - position - HEADER_BYTES;
        if (room < 0) {
            torn = room > -HEADER_BYTES;
            return null;
        }
        long header = bytes(position, HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN).getLong();
        long length = header & LENGTH_MASK;
        int padding = padding(header, length);
        if (header == 0 || length + padding > Math.min(room, FRAME_BYTES_MAX)) {
            requireLength(length);
            torn = header != 0;
            return null;
        }
        ByteBuffer content = bytes(position + HEADER_BYTES, (int) length + padding);
        return new Frame(content, (int) length);
    }

    /** Moves on after a valid frame. */
    void accept(Frame frame) {
        position += HEADER_BYTES + frame.content().limit();
    }

    /**
     * Ends the log before an invalid frame, if the frame was never written completely.
     *
     * @throws CorruptWalException if it was written completely and has been damaged since
     */
    void reject(Frame frame, String reason) throws IOException {
        requireLength(frame.recordBytes());
        if (!lacksSector(frame.content())) {
            throw corrupt(reason);
        }
        torn = true;
    }

    CorruptWalException corrupt(String what) {
        return new CorruptWalException(
                "%s is damaged at byte %d: %s".formatted(segment.file(), position, what));
    }

    private int padding(long header, long length) {
        int highest = (int) (header >>> 56);
        int padding = highest & 7;
        boolean possible = highest == 0 || highest == (0x80 | padding);
        if (!possible || (length + padding) % HEADER_BYTES != 0) {
            throw corrupt("%016x is not the length of a record".formatted(header));
        }
        return padding;
    }

    /**
     * Checks a possible end of the log. If a record follows whose size does not match the length
     * before it, then the length is damaged and the log does not end here. The length may only be
     * missing if it is in the previous sector, which was never written.
     */
    private void requireLength(long length) throws IOException {
        long start = position + HEADER_BYTES;
        long told = RecordLength.of(bytes(start, (int) Math.min(RecordLength.BYTES, size - start)));
        boolean unwritten = length == 0 && start % SECTOR_BYTES == 0;
        if (told > 0 && told != length && told <= size - start && !unwritten) {
            throw corrupt(
                    "a record of %d bytes is preceded by the length %d".formatted(told, length));
        }
    }

    /** Whether a sector of the frame contains only zeros. */
    private boolean lacksSector(ByteBuffer content) {
        int start = 0;
        while (start < content.limit()) {
            long place = position + HEADER_BYTES + start;
            int end = (int) Math.min(content.limit(), start + SECTOR_BYTES - place % SECTOR_BYTES);
            boolean zeros = true;
            for (int i = start; i < end; i++) {
                zeros &= content.get(i) == 0;
            }
            if (zeros) {
                return true;
            }
            start = end;
        }
        return false;
    }

    /** Reads a part of the file. */
    private ByteBuffer bytes(long start, int length) throws IOException {
        if (start < bufferStart || start + length > bufferStart + buffer.limit()) {
            int wanted = (int) Math.min(size - start, Math.max(length, BUFFER_BYTES));
            buffer = ByteBuffer.allocate(wanted);
            bufferStart = start;
            while (buffer.hasRemaining()) {
                if (segment.channel().read(buffer, start + buffer.position()) < 0) {
                    throw corrupt("the file was truncated while it was being read");
                }
            }
            buffer.flip();
        }
        return buffer.slice((int) (start - bufferStart), length);
    }
}
