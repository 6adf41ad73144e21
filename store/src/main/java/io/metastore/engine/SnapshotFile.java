package io.metastore.engine;

import io.metastore.disk.SteadyOutput;
import io.metastore.engine.EncodedHistory.Form;
import io.metastore.engine.delta.Delta;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A whole state in one file, in a format that does not depend on the engine. All numbers are
 * big-endian.
 *
 * <ol>
 *   <li>Header, 32 bytes: magic (8), format version (4), applied index (8), applied term (8),
 *       CRC32C of these (4).
 *   <li>Blocks: length of the payload (4, at most 256 KiB, never 0), its CRC32C (4), the payload.
 *       The concatenated payloads contain the rows; a row may continue in the next block. A row:
 *       {@link Keyspace#id} (1), length of the key (4) and of the value (4), key, value; keyspaces
 *       in the order of the constants, keys ascending.
 *   <li>End, 20 bytes: a block length of 0 (4), number of rows (8), CRC32C of header and payloads
 *       (4), CRC32C of these two (4). Nothing follows.
 * </ol>
 *
 * <p>In version 2, the rows of HISTORY and its twin are those of an {@link EncodedHistory}, in its
 * order. The two highest bits of a row's first byte are its {@link Form}.
 *
 * <p>A reader receives rows while the file is still being verified, block by block. It must not use
 * them before {@link #forEach} has returned. Memory use does not depend on the size of the file.
 */
public final class SnapshotFile implements SnapshotSource {
    static final long MAGIC = 0x4d53_534e_4150_0d0aL;
    static final int FORMAT_VERSION = 1;
    static final int ENCODED_VERSION = 2;
    static final int HEADER_BYTES = 32;

    /** The size of the end without the block length of 0. */
    static final int END_BYTES = 16;

    /** What a row takes besides its key and value. */
    public static final int ROW_HEADER_BYTES = 9;

    private static final int FORM_SHIFT = 6;
    private static final List<Form> FORMS = List.of(Form.values());

    private final Path file;
    private final Header header;

    private SnapshotFile(Path file, Header header) {
        this.file = file;
        this.header = header;
    }

    /**
     * Writes the snapshot to a file, replacing an existing one, and syncs it to disk. Until this
     * method returns, the file is incomplete, so the caller must use a temporary name.
     *
     * @throws UncheckedIOException if the file cannot be written. It is incomplete then
     */
    public static void write(Snapshot snapshot, Path file) {
        write(snapshot, null, file);
    }

    /**
     * Like {@link #write(Snapshot, Path)}.
     *
     * @param history that of the snapshot, for version 2 of the format; null for version 1
     */
    public static void write(Snapshot snapshot, @Nullable EncodedHistory history, Path file) {
        write(snapshot, history, file, SteadyOutput::new);
    }

    static void write(
            Snapshot snapshot,
            @Nullable EncodedHistory history,
            Path file,
            Function<FileChannel, SteadyOutput> through) {
        try (FileChannel channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING)) {
            BlockOutput output = new BlockOutput(through.apply(channel));
            int version = history == null ? FORMAT_VERSION : ENCODED_VERSION;
            output.writePlain(headerOf(version, snapshot.appliedIndex(), snapshot.appliedTerm()));
            long rows = new RowWriter(output).write(snapshot, history);
            output.endBlocks();
            output.writePlain(endOf(rows, output.totalChecksum()));
            channel.force(true);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write snapshot " + file, e);
        }
    }

    /**
     * Opens a file and verifies its header.
     *
     * @throws CorruptSnapshotException if the header is not that of a snapshot in this format
     * @throws UncheckedIOException if it cannot be read
     */
    public static SnapshotFile open(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return new SnapshotFile(file, readHeader(new BlockInput(file, channel)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read snapshot " + file, e);
        }
    }

    @Override
    public long appliedIndex() {
        return header.appliedIndex();
    }

    @Override
    public long appliedTerm() {
        return header.appliedTerm();
    }

    /** Whether it has version 2 of the format, in which the history may have deltas. */
    public boolean isEncoded() {
        return header.version() == ENCODED_VERSION;
    }

    @Override
    public void forEach(RowReceiver receiver) {
        byte[][] last = {{}};
        forEachStored(
                (keyspace, key, form, stored) -> {
                    last[0] =
                            switch (form) {
                                case WHOLE -> stored.array();
                                case COMPRESSED -> Delta.decode(stored, null);
                                case DELTA -> Delta.decode(stored, last[0]);
                            };
                    receiver.row(keyspace, key, last[0]);
                });
    }

    /**
     * Like {@link #forEach}, but leaves deltas as they are. Each buffer fills an array of its own.
     */
    public void forEachStored(EncodedHistory.Receiver receiver) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            BlockInput input = new BlockInput(file, channel);
            if (!readHeader(input).equals(header)) {
                throw input.corrupt("the header has changed since the file was opened");
            }
            byte[] rowHeader = new byte[ROW_HEADER_BYTES];
            var checked = new ChainCheck(input, receiver);
            long rows = 0;
            while (input.hasMore()) {
                input.read(rowHeader);
                readRow(input, ByteBuffer.wrap(rowHeader), checked);
                rows++;
            }
            readEnd(input, rows);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read snapshot " + file, e);
        }
    }

    private void readRow(BlockInput input, ByteBuffer rowHeader, EncodedHistory.Receiver receiver)
            throws IOException {
        int first = Byte.toUnsignedInt(rowHeader.get());
        int form = isEncoded() ? first >> FORM_SHIFT : 0;
        if (form >= FORMS.size()) {
            throw input.corrupt("unknown form of a row " + form);
        }
        int keyspaceId = first - (form << FORM_SHIFT);
        Keyspace keyspace = Keyspace.ofId(keyspaceId);
        int keyLength = rowHeader.getInt();
        int valueLength = rowHeader.getInt();
        if (keyspace == null) {
            throw input.corrupt("unknown keyspace " + keyspaceId);
        }
        // The checksum was correct, so this is a bug in the writer. Do not run out of heap because
        // of it.
        long fileBytes = input.fileBytes();
        if (keyLength < 0 || keyLength > fileBytes || valueLength < 0 || valueLength > fileBytes) {
            throw input.corrupt("impossible row lengths " + keyLength + " and " + valueLength);
        }
        byte[] key = new byte[keyLength];
        input.read(key);
        byte[] value = new byte[valueLength];
        input.read(value);
        receiver.row(keyspace, key, FORMS.get(form), ByteBuffer.wrap(value));
    }

    private static ByteBuffer headerOf(int version, long appliedIndex, long appliedTerm) {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES);
        bytes.putLong(MAGIC).putInt(version).putLong(appliedIndex).putLong(appliedTerm);
        return withChecksum(bytes);
    }

    private static Header readHeader(BlockInput input) throws IOException {
        ByteBuffer bytes = input.readPlain(HEADER_BYTES);
        if (bytes.getLong() != MAGIC) {
            throw input.corrupt("this is not a snapshot");
        }
        // Check this before the checksum, because another version may have a different header.
        int version = bytes.getInt();
        new FormatVersions(ENCODED_VERSION).require(version, input::corrupt);
        Header header = new Header(version, bytes.getLong(), bytes.getLong());
        if (checksumBefore(bytes) != bytes.getInt()) {
            throw input.corrupt("wrong checksum of the header");
        }
        return header;
    }

    static ByteBuffer endOf(long rows, int totalChecksum) {
        ByteBuffer bytes = ByteBuffer.allocate(END_BYTES);
        return withChecksum(bytes.putLong(rows).putInt(totalChecksum));
    }

    private static void readEnd(BlockInput input, long rows) throws IOException {
        int totalChecksum = input.totalChecksum();
        ByteBuffer bytes = input.readPlain(END_BYTES);
        long rowsWritten = bytes.getLong();
        int totalChecksumWritten = bytes.getInt();
        if (checksumBefore(bytes) != bytes.getInt()) {
            throw input.corrupt("wrong checksum of the end");
        }
        if (rowsWritten != rows) {
            throw input.corrupt(rows + " rows instead of " + rowsWritten);
        }
        if (totalChecksumWritten != totalChecksum) {
            throw input.corrupt("wrong checksum of the whole");
        }
        input.expectEnd();
    }

    private static ByteBuffer withChecksum(ByteBuffer bytes) {
        return bytes.putInt(checksumBefore(bytes)).flip();
    }

    private static int checksumBefore(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.duplicate().flip());
        return (int) checksum.getValue();
    }

    private record Header(int version, long appliedIndex, long appliedTerm) {}

    private static final class RowWriter implements EncodedHistory.Receiver {
        private final BlockOutput output;
        private final ByteBuffer rowHeader = ByteBuffer.allocate(ROW_HEADER_BYTES);
        private long rows;

        RowWriter(BlockOutput output) {
            this.output = output;
        }

        /** Returns the number of rows. */
        long write(Snapshot snapshot, @Nullable EncodedHistory history) throws IOException {
            try {
                for (Keyspace keyspace : Keyspace.values()) {
                    if (history != null && keyspace.role() == Keyspace.HISTORY) {
                        history.forEach(keyspace, this);
                    } else {
                        writeWhole(snapshot, keyspace);
                    }
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            return rows;
        }

        private void writeWhole(Snapshot snapshot, Keyspace keyspace) {
            try (Cursor cursor = snapshot.scan(keyspace, new byte[0], null, Direction.FORWARD)) {
                while (cursor.next()) {
                    row(keyspace, cursor.key(), Form.WHOLE, cursor.borrowValue());
                }
            }
        }

        @Override
        public void row(Keyspace keyspace, byte[] key, Form form, ByteBuffer stored) {
            rowHeader.clear().put((byte) ((FORMS.indexOf(form) << FORM_SHIFT) | keyspace.id()));
            rowHeader.putInt(key.length).putInt(stored.remaining());
            try {
                output.write(rowHeader.array());
                output.write(key);
                output.write(stored);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            rows++;
        }
    }
}
