package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Rows;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Makes the same random reads and writes in an engine with a key cache and in one without. */
final class CachedAndPlain {
    /** Bytes at the borders of signed and unsigned order. */
    private static final byte[] ALPHABET = {0, 1, 0x7f, (byte) 0x80, (byte) 0xff};

    /** The limits of small values, of large ones and of those in slabs, and some in between. */
    private static final int[] SIZES = {0, 5, 40, 300, 1023, 1024, 3000, 12_000, 65_536, 65_537};

    private static final int TENANTS = 3;

    private record Row(Keyspace latest, ByteBuffer key) {}

    private final Random random;

    /** The rows of HISTORY that LATEST refers to, as committed. */
    private Map<Row, byte[]> shared = new HashMap<>();

    private long revision;

    CachedAndPlain(long seed) {
        random = new Random(seed);
    }

    /**
     * Writes to both batches, and compares their reads. Returns what to run after their commits.
     */
    Runnable write(WriteBatch cached, WriteBatch plain) {
        Map<Row, byte[]> next = new HashMap<>(shared);
        for (int i = random.nextInt(30); i >= 0; i--) {
            if (random.nextInt(5) == 0) {
                compare(cached, plain);
            } else {
                change(List.of(cached, plain), next);
            }
        }
        return () -> shared = next;
    }

    private void change(List<WriteBatch> batches, Map<Row, byte[]> references) {
        Keyspace latest = latest();
        Keyspace history = latest.isTwin() ? Keyspace.TENANT_HISTORY : Keyspace.HISTORY;
        byte[] key = key(latest);
        byte[] value = new byte[SIZES[random.nextInt(SIZES.length)]];
        random.nextBytes(value);
        byte[] historyKey = Longs.toByteArray(++revision);
        var row = new Row(latest, ByteBuffer.wrap(key));
        byte[] superseded = references.remove(row);
        int kind = random.nextInt(5);
        for (WriteBatch batch : batches) {
            switch (kind) {
                case 0 -> batch.delete(latest, key);
                case 1 -> batch.put(latest, key, value);
                default -> {
                    batch.putShared(latest, key, historyKey, value);
                    batch.put(history, historyKey, value);
                    references.put(row, historyKey);
                }
            }
            if (superseded != null) {
                // As a compaction would, at the earliest moment.
                batch.delete(history, superseded);
            }
        }
    }

    /** Compares the reads of one key and one range. */
    void compare(View cached, View plain) {
        Keyspace latest = latest();
        byte[] from = key(latest);
        byte[] to = random.nextInt(5) == 0 ? null : key(latest);
        Direction direction = random.nextBoolean() ? Direction.FORWARD : Direction.BACKWARD;
        long max = random.nextBoolean() ? Long.MAX_VALUE : random.nextInt(5);
        long seed = random.nextLong();

        assertThat(text(cached.get(latest, from))).isEqualTo(text(plain.get(latest, from)));
        assertThat(metadata(cached.getMetadata(latest, from)))
                .isEqualTo(metadata(plain.getMetadata(latest, from)));
        assertThat(cached.countUpTo(latest, from, to, max))
                .isEqualTo(plain.countUpTo(latest, from, to, max));
        assertThat(drain(cached.scan(latest, from, to, direction), direction, seed))
                .isEqualTo(drain(plain.scan(latest, from, to, direction), direction, seed));
        assertThat(drainMetadata(cached.scanMetadata(latest, from, to, direction)))
                .isEqualTo(drainMetadata(plain.scanMetadata(latest, from, to, direction)));
    }

    /** Reads each value in one of the ways that a cursor has, and skips some rows. */
    static List<String> drain(Cursor rows, Direction direction, long seed) {
        var random = new Random(seed);
        List<String> all = new ArrayList<>();
        try (rows) {
            boolean onRow = rows.next();
            while (onRow) {
                String size = rows.valueBytes() + (rows.isWorthSharing() ? " twice " : " ");
                ByteBuffer value =
                        switch (random.nextInt(3)) {
                            case 0 -> ByteBuffer.wrap(rows.value());
                            case 1 -> rows.borrowValue();
                            default -> rows.peekValue();
                        };
                all.add(HexFormat.of().formatHex(rows.key()) + "=" + size + text(value));
                byte[] above = Arrays.copyOf(rows.key(), rows.key().length + 1);
                above[above.length - 1] = ALPHABET[random.nextInt(ALPHABET.length)];
                boolean skips = direction == Direction.FORWARD && random.nextInt(8) == 0;
                onRow = skips ? rows.skipTo(above) : rows.next();
            }
        }
        return all;
    }

    private static List<String> drainMetadata(Cursor rows) {
        List<String> all = new ArrayList<>();
        try (rows) {
            while (rows.next()) {
                all.add(HexFormat.of().formatHex(rows.key()) + "=" + metadata(rows.value()));
            }
        }
        return all;
    }

    /** An engine may give the whole value instead, and that has the same metadata. */
    private static String metadata(byte @Nullable [] found) {
        return text(found == null ? null : Rows.metadata(found));
    }

    private static String text(byte @Nullable [] value) {
        return value == null ? "none" : text(ByteBuffer.wrap(value));
    }

    private static String text(ByteBuffer value) {
        int bytes = value.remaining();
        var checksum = new CRC32C();
        checksum.update(value);
        return bytes + "/" + checksum.getValue();
    }

    Keyspace latest() {
        return random.nextBoolean() ? Keyspace.LATEST : Keyspace.TENANT_LATEST;
    }

    private byte[] key(Keyspace latest) {
        int letters = random.nextInt(latest.isTwin() ? 3 : 4);
        ByteBuffer key = ByteBuffer.allocate((latest.isTwin() ? Integer.BYTES : 0) + letters);
        if (latest.isTwin()) {
            key.putInt(1 + random.nextInt(TENANTS));
        }
        while (key.hasRemaining()) {
            key.put(ALPHABET[random.nextInt(ALPHABET.length)]);
        }
        return key.array();
    }
}
