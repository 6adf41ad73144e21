package io.metastore.raft.jraft.storage;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The format of a segment. A disk writes a sector completely or not at all, but those of one write
 * in any order. So each sector says what it is, and a torn write can be told from damage.
 *
 * <p>A sector has the CRC32C of its other bytes, the stamp of its segment, the number of the sector
 * at which its write began, and a payload. A write begins with a new sector. Its payloads contain
 * records, each a length and that many bytes, filled up to a multiple of four. Zeros fill the last
 * payload. Big-endian.
 */
final class Sectors {
    static final int BYTES = 512;
    static final int HEADER_BYTES = 16;
    static final int PAYLOAD_BYTES = BYTES - HEADER_BYTES;

    /** A write ends with zeros at the end of a page, so that the system need not read that page. */
    static final int PER_PAGE = 8;

    private static final int STAMP_AT = 4;
    private static final int WRITE_AT = 12;
    private static final byte[] ZEROS = new byte[BYTES];

    private Sectors() {}

    /** The payload that a record takes. */
    static int recordBytes(int length) {
        return Integer.BYTES + ((length + 3) & ~3);
    }

    /** The number of sectors for so much payload. */
    static int count(int payloadBytes) {
        return (payloadBytes + PAYLOAD_BYTES - 1) / PAYLOAD_BYTES;
    }

    /**
     * Puts one write into an empty buffer, and flips it.
     *
     * @param first the number of its first sector in the segment
     */
    static void encode(List<byte[]> records, long stamp, int first, ByteBuffer out) {
        for (byte[] record : records) {
            skipHeader(out).putInt(record.length);
            for (int done = 0; done < record.length; ) {
                int room = BYTES - skipHeader(out).position() % BYTES;
                int bytes = Math.min(room, record.length - done);
                out.put(record, done, bytes);
                done += bytes;
            }
            out.put(ZEROS, 0, -record.length & 3);
        }
        out.put(ZEROS, 0, -out.position() & (BYTES - 1));
        for (int at = 0; at < out.position(); at += BYTES) {
            out.putLong(at + STAMP_AT, stamp).putInt(at + WRITE_AT, first);
            out.putInt(at, checksum(out, at));
        }
        while ((first + out.position() / BYTES) % PER_PAGE != 0) {
            out.put(ZEROS);
        }
        out.flip();
    }

    /** Extends a write that has been encoded. */
    static void addEmpty(ByteBuffer out, int sectors) {
        int end = out.limit();
        out.limit(end + sectors * BYTES);
        for (int at = end; at < out.limit(); at += BYTES) {
            out.put(at, ZEROS);
        }
    }

    private static ByteBuffer skipHeader(ByteBuffer out) {
        return out.position() % BYTES == 0 ? out.position(out.position() + HEADER_BYTES) : out;
    }

    private static int checksum(ByteBuffer sectors, int at) {
        var checksum = new CRC32C();
        checksum.update(sectors.slice(at + STAMP_AT, BYTES - STAMP_AT));
        return (int) checksum.getValue();
    }

    private static boolean isIntact(ByteBuffer sectors, int sector) {
        return sectors.getInt(sector * BYTES) == checksum(sectors, sector * BYTES);
    }

    /** Whether a sector was written for the segment with this stamp. */
    static boolean isOwn(ByteBuffer sectors, int sector, long stamp) {
        return sectors.getLong(sector * BYTES + STAMP_AT) == stamp && isIntact(sectors, sector);
    }

    /** Whether a sector is neither one of any segment nor empty. */
    static boolean isDamaged(ByteBuffer sectors, int sector) {
        return !isIntact(sectors, sector)
                && !sectors.slice(sector * BYTES, BYTES).equals(ByteBuffer.wrap(ZEROS));
    }

    static int firstOfWrite(ByteBuffer sectors, int sector) {
        return sectors.getInt(sector * BYTES + WRITE_AT);
    }

    /** The length of the record at an offset in the payloads; 0 in the zeros after a write. */
    static int length(ByteBuffer sectors, int offset) {
        return sectors.getInt(position(offset));
    }

    /** The bytes of the record at an offset in the payloads. */
    static byte[] record(ByteBuffer sectors, int offset, int length) {
        var record = new byte[length];
        for (int done = 0; done < length; ) {
            int at = position(offset + Integer.BYTES + done);
            int bytes = Math.min(BYTES - at % BYTES, length - done);
            sectors.get(at, record, done, bytes);
            done += bytes;
        }
        return record;
    }

    private static int position(int offset) {
        return offset / PAYLOAD_BYTES * BYTES + HEADER_BYTES + offset % PAYLOAD_BYTES;
    }
}
