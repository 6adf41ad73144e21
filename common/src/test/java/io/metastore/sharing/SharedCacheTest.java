package io.metastore.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SharedCacheTest {
    /** With what the cache adds, an entry takes 1,000 bytes, so 90 fit. */
    private static final int VALUE_BYTES = 872;

    private final SharedCache cache = new SharedCache(90_000);
    private final SharedCache.Share share = cache.newShare();
    private final SharedCache.Part<Integer, String> tokens = share.newPart(String.class);
    private final SharedCache.Part<Integer, String> second = cache.newShare().newPart(String.class);
    private final SharedCache.Part<Integer, String> third = cache.newShare().newPart(String.class);

    @Test
    void a_tenant_within_its_even_share_loses_nothing_to_others() {
        fill(tokens, 29);

        fill(second, 1000);
        fill(third, 1000);

        assertThat(held(tokens)).isEqualTo(29);
        assertThat(held(second)).isBetween(30L, 31L);
        assertThat(held(second) + held(third)).isEqualTo(61);
    }

    @Test
    void a_tenant_uses_what_is_free_and_gives_it_back() {
        fill(second, 1000);
        assertThat(held(second)).isEqualTo(90);

        fill(tokens, 40);

        assertThat(held(tokens)).isEqualTo(40);
        assertThat(held(second)).isEqualTo(50);
    }

    @Test
    void the_parts_of_a_tenant_count_together() {
        fill(second, 45);

        fill(tokens, 1000);
        fill(share.newPart(String.class), 1000);

        assertThat(held(second)).isEqualTo(45);
        assertThat(held(tokens)).isZero();
    }

    @Test
    void an_entry_in_use_stays_while_those_that_nobody_reads_leave() {
        tokens.put(-1, "in use", VALUE_BYTES);

        for (int key = 0; key < 1000; key++) {
            assertThat(tokens.get(-1)).isEqualTo("in use");
            tokens.put(key, "", VALUE_BYTES);
        }

        assertThat(held(tokens)).isEqualTo(89);
    }

    @Test
    void replaced_and_removed_entries_and_a_closed_share_take_no_room() {
        fill(tokens, 20);
        share.close();
        fill(tokens, 20);
        fill(third, 1);
        fill(third, 1);
        third.remove(0);

        fill(second, 90);

        assertThat(held(second)).isEqualTo(90);
        assertThat(held(tokens) + held(third)).isZero();
    }

    private static void fill(SharedCache.Part<Integer, String> part, int entries) {
        IntStream.range(0, entries).forEach(key -> part.put(key, "", VALUE_BYTES));
    }

    private static long held(SharedCache.Part<Integer, String> part) {
        return IntStream.range(0, 1000).filter(key -> part.get(key) != null).count();
    }
}
