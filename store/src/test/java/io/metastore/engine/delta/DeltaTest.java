package io.metastore.engine.delta;

import static io.metastore.engine.delta.SimilarValues.document;
import static io.metastore.engine.delta.SimilarValues.edited;
import static io.metastore.engine.delta.SimilarValues.noise;
import static java.nio.ByteBuffer.wrap;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.api.mvccpb.KeyValue;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

final class DeltaTest {
    private final DeltaEncoder encoder = new DeltaEncoder();
    private final VersionEncoder versions = new VersionEncoder();

    private byte[] encode(byte[] value, byte[] base) {
        ByteBuffer delta =
                encoder.encode(
                        wrap(value), base == null ? null : wrap(base), 2 * value.length + 99);
        return Arrays.copyOf(delta.array(), delta.limit());
    }

    private static ByteBuffer record(String key, long version, byte[] value) {
        return wrap(
                KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setVersion(version)
                        .setValue(ByteString.copyFrom(value))
                        .build()
                        .toByteArray());
    }

    @ParameterizedTest
    @SeedSource(100)
    void a_delta_builds_its_value_within_its_limit_whatever_was_encoded_before(long seed) {
        var random = new Random(seed);
        for (int round = 0; round < 50; round++) {
            int size = random.nextInt(1 << random.nextInt(17));
            byte[] first =
                    switch (random.nextInt(3)) {
                        case 0 -> new byte[size];
                        case 1 -> noise(random, size);
                        default -> document(random, size);
                    };
            byte[] value = first;
            for (int edits = random.nextInt(20); edits > 0; edits--) {
                value = edited(random, value);
            }
            byte[] base = random.nextInt(3) == 0 ? null : first;
            ByteBuffer source = base == null ? null : wrap(base);
            int limit = random.nextInt(size + 1);

            byte[] delta = encode(value, base);
            ByteBuffer limited = new DeltaEncoder().encode(wrap(value), source, limit);

            assertArrayEquals(value, Delta.decode(wrap(delta), base));
            if (limited != null) {
                assertThat(limited).isEqualTo(wrap(delta));
                assertThat(delta.length).isLessThanOrEqualTo(limit);
            }
        }
    }

    @ParameterizedTest
    @SeedSource(50)
    void damage_is_an_error_and_never_a_wrong_value(long seed) {
        var random = new Random(seed);
        byte[] first = document(random, 1000);
        byte[] value = edited(random, edited(random, first));
        for (byte[] base : Arrays.asList(first, null)) {
            byte[] delta = encode(value, base);
            for (int round = 0; round < 100; round++) {
                ByteBuffer bad = wrap(damaged(random, delta));
                assertThrows(DamagedDeltaException.class, () -> Delta.decode(bad, base));
                if (bad.limit() >= Delta.HEADER_BYTES) {
                    // Lets the damage reach the instructions.
                    bad.putInt(0, Delta.checksum(bad, Delta.LENGTH_OFFSET));
                    assertRightOrRefused(value, bad, base);
                }
                assertRightOrRefused(value, wrap(delta), damaged(random, first));
            }
        }
    }

    private static byte[] damaged(Random random, byte[] intact) {
        byte[] bytes = intact.clone();
        switch (random.nextInt(3)) {
            case 0 -> bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            case 1 -> bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length + 9));
            default -> bytes = edited(random, bytes);
        }
        return Arrays.equals(bytes, intact) ? damaged(random, intact) : bytes;
    }

    private static void assertRightOrRefused(byte[] value, ByteBuffer delta, byte[] base) {
        try {
            assertArrayEquals(value, Delta.decode(delta, base));
        } catch (DamagedDeltaException refused) {
            assertThat(refused).hasMessageStartingWith("a delta ");
        }
    }

    @Test
    void the_format_stays_readable() {
        ByteBuffer delta =
                wrap(
                        HexFormat.of()
                                .parseHex(
                                        "00000000"
                                                + "00000009"
                                                + "e3069283"
                                                + "023132"
                                                + "0601"
                                                + "0139"));
        delta.putInt(0, Delta.checksum(delta, 4));

        assertThat(Delta.decode(delta, "x345678x".getBytes(US_ASCII)))
                .asString(US_ASCII)
                .isEqualTo("123456789");
    }

    @Test
    void parts_that_have_moved_are_copied() {
        var random = new Random(1);
        byte[] base = document(random, 20_000);
        for (int round = 0; round < 50; round++) {
            assertThat(encode(edited(random, base), base).length).isLessThan(200);
        }
    }

    @Test
    void encrypted_values_cost_no_attempt() {
        var random = new Random(1);
        for (int round = 0; round < 100; round++) {
            ByteBuffer version = record("k", 1, noise(random, 4000));
            assertThat(versions.encode(version, record("k", 2, noise(random, 4000)))).isNull();
            assertThat(versions.encode(version, null)).isNull();
        }
        assertThat(versions.attempts()).isZero();
    }

    @Test
    void unrelated_text_costs_no_attempt_but_text_that_has_moved_is_encoded() {
        var random = new Random(1);
        Supplier<byte[]> text = () -> Base64.getEncoder().encode(noise(random, 3000));
        for (int round = 0; round < 100; round++) {
            assertThat(versions.encode(record("k", 1, text.get()), record("k", 2, text.get())))
                    .isNull();
        }
        assertThat(versions.attempts()).isZero();

        for (int shift = 1; shift < 100; shift++) {
            byte[] value = text.get();
            byte[] moved = Bytes.concat(new byte[shift], value, new byte[shift]);
            assertThat(versions.encode(record("k", 1, value), record("k", 2, moved))).isNotNull();
        }
    }

    @Test
    void a_version_refers_only_to_the_next_of_its_key_and_chains_end() {
        byte[] value = noise(new Random(1), 4000);

        assertThat(versions.encode(record("k", 1, value), record("k", 2, value))).isNotNull();
        assertThat(versions.encode(record("k", 1, value), record("other", 2, value))).isNull();
        assertThat(versions.encode(record("k", 1, value), record("k", 1, value))).isNull();
        assertThat(versions.encode(record("k", 64, value), record("k", 65, value))).isNull();
    }

    @Test
    void a_version_counts_at_least_a_64th_of_its_size() {
        ByteBuffer zeros = record("k", 1, new byte[640_000]);

        var encoded = versions.encode(zeros, null);

        assertThat(zeros.limit() - VersionEncoder.savedBytes(encoded.key(), encoded.delta()))
                .isEqualTo(10_000);
    }
}
