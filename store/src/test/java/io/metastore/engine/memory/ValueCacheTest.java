package io.metastore.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.engine.memory.ValueCache.Slot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ValueCacheTest {
    private static final long BYTES_MAX = 16 << 20;
    private static final int VALUE_BYTES = 16 << 10;
    private static final int FITTING = (int) (BYTES_MAX / 2 / VALUE_BYTES);

    private final ValueCache cache = new ValueCache(BYTES_MAX);
    private final List<Slot> slots = new ArrayList<>();

    @Test
    void a_write_displaces_the_oldest_value_and_a_read_displaces_none() {
        put(FITTING + 1);
        var read = new Slot();
        cache.offer(read, value(0));

        assertThat(slots.get(0).view()).isNull();
        assertThat(slots.subList(1, slots.size())).allMatch(slot -> slot.view() != null);
        assertThat(read.view()).isNull();
    }

    @Test
    void a_retired_slot_takes_no_value_again() {
        put(1);

        cache.retire(slots.get(0));
        cache.offer(slots.get(0), value(0));

        assertThat(slots.get(0).view()).isNull();
    }

    @Test
    void values_survive_the_tidying_of_their_slabs() {
        put(FITTING);
        for (int i = 0; i < FITTING; i++) {
            if (i % 8 != 0) {
                cache.retire(slots.get(i));
            }
        }

        cache.tidy();

        assertThat(cache.slabBytes()).isLessThan(BYTES_MAX / 3);
        for (int i = 0; i < FITTING; i += 8) {
            assertThat(slots.get(i).view()).isEqualTo(ByteBuffer.wrap(value(i)));
        }
    }

    @Test
    void slabs_count_until_no_reader_has_them() {
        List<ByteBuffer> read = new ArrayList<>();
        for (int i = 0; i < 3 * FITTING; i++) {
            put(1);
            ByteBuffer view = slots.get(i).view();
            if (view != null) {
                read.add(view);
            }
        }
        assertThat(cache.allocatedBytes()).isEqualTo(BYTES_MAX);
        assertThat(slots.get(slots.size() - 1).view()).isNull();
        assertThat(read.get(0)).isEqualTo(ByteBuffer.wrap(value(0)));

        read.clear();
        Eventually.until(
                "the slabs that were given up are freed",
                () -> {
                    System.gc();
                    return cache.allocatedBytes() == cache.slabBytes();
                });
        put(1);
        assertThat(slots.get(slots.size() - 1).view()).isNotNull();
    }

    private void put(int values) {
        for (int i = 0; i < values; i++) {
            var slot = new Slot();
            cache.put(slot, value(slots.size()));
            slots.add(slot);
        }
    }

    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(number).nextBytes(value);
        return value;
    }
}
