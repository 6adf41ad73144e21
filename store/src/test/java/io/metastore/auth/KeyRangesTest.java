package io.metastore.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.api.authpb.Permission;
import io.metastore.mvcc.row.KeyRange;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

class KeyRangesTest {
    /** All keys of up to three letters, which is more than any bound below can tell apart. */
    private static final List<ByteString> KEYS = keys("", 3);

    @Test
    void ranges_that_touch_cover_a_range_together() {
        KeyRanges ranges = KeyRanges.of(List.of(permission("c", "e"), permission("a", "c")));

        assertThat(ranges.within(KeyRange.everything())).containsExactly(range("a", "e"));
        assertThat(ranges.cover(range("a", "e"))).isTrue();
        assertThat(ranges.cover(range("b", "f"))).isFalse();
        assertThat(ranges.cover(range("b", ""))).isTrue();
        assertThat(ranges.cover(range("e", ""))).isFalse();
    }

    @Test
    void only_an_open_range_covers_an_open_one() {
        KeyRanges ranges = KeyRanges.of(List.of(permission("a", "\0")));

        assertThat(ranges.cover(range("b", "\0"))).isTrue();
        assertThat(ranges.cover(range("b", "zzz"))).isTrue();
        assertThat(KeyRanges.of(List.of(permission("a", "zzz"))).cover(range("b", "\0"))).isFalse();
    }

    /** Counts instead of measuring time: 14 steps of a binary search, and the range itself. */
    @Test
    void a_look_at_15_of_10_000_ranges_is_enough() {
        List<KeyRange> ranges =
                IntStream.range(10_000, 20_000)
                        .mapToObj(i -> range("k" + i, "k" + i + "5"))
                        .toList();
        AtomicInteger looks = new AtomicInteger();
        KeyRanges counted =
                new KeyRanges(
                        new AbstractList<>() {
                            @Override
                            public KeyRange get(int position) {
                                looks.incrementAndGet();
                                return ranges.get(position);
                            }

                            @Override
                            public int size() {
                                return ranges.size();
                            }
                        });

        for (int i = 10_000; i < 20_000; i += 7) {
            assertThat(counted.cover(range("k" + i + "1", ""))).isTrue();
            assertThat(looks.getAndSet(0)).isLessThanOrEqualTo(15);
            assertThat(counted.cover(range("k" + i + "6", ""))).isFalse();
            assertThat(looks.getAndSet(0)).isLessThanOrEqualTo(15);
            assertThat(counted.within(range("k" + i, "k" + i + "9")))
                    .containsOnly(ranges.get(i - 10_000));
            assertThat(looks.getAndSet(0)).isLessThanOrEqualTo(17);
        }
    }

    @ParameterizedTest
    @SeedSource(40)
    void covers_what_its_permissions_contain(long seed) {
        Random random = new Random(seed);
        List<Permission> permissions = new ArrayList<>();
        for (int i = random.nextInt(12); i > 0; i--) {
            permissions.add(permission(key(random), random.nextInt(8) == 0 ? "\0" : end(random)));
        }
        KeyRanges ranges = KeyRanges.of(permissions);

        for (int i = 0; i < 100; i++) {
            KeyRange wanted = range(key(random), random.nextInt(8) == 0 ? "\0" : end(random));
            List<ByteString> keys = KEYS.stream().filter(wanted::contains).toList();
            boolean covered = keys.stream().allMatch(key -> isPermitted(permissions, key));
            if (!wanted.isEmpty()) {
                assertThat(ranges.cover(wanted))
                        .as("%s in %s", wanted, permissions)
                        .isEqualTo(covered);
            }
            assertThat(KEYS.stream().filter(key -> contain(ranges.within(wanted), key)))
                    .as("%s in %s", wanted, permissions)
                    .containsExactlyElementsOf(
                            keys.stream().filter(key -> isPermitted(permissions, key)).toList());
        }
    }

    @ParameterizedTest
    @SeedSource(40)
    void covers_a_set_of_keys_with_one_look_at_each_range(long seed) {
        Random random = new Random(seed);
        List<Permission> permissions = new ArrayList<>();
        for (int i = 1 + random.nextInt(4); i > 0; i--) {
            permissions.add(permission(key(random), end(random)));
        }
        KeyRanges ranges = KeyRanges.of(permissions);
        TreeSet<ByteString> keys = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        for (int i = 0; i < 5; i++) {
            ByteString key = KEYS.get(random.nextInt(KEYS.size()));
            if (isPermitted(permissions, key) || random.nextInt(10) == 0) {
                keys.add(key);
            }
        }
        int[] looks = new int[1];
        boolean covered =
                ranges.coverAll(
                        from -> {
                            looks[0]++;
                            ByteString key = keys.ceiling(ByteString.copyFrom(from));
                            return key == null ? null : key.toByteArray();
                        });

        assertThat(covered).isEqualTo(keys.stream().allMatch(key -> isPermitted(permissions, key)));
        assertThat(looks[0]).isLessThanOrEqualTo(ranges.within(KeyRange.everything()).size() + 1);
    }

    private static boolean isPermitted(List<Permission> permissions, ByteString key) {
        return permissions.stream()
                .anyMatch(one -> KeyRange.of(one.getKey(), one.getRangeEnd()).contains(key));
    }

    private static boolean contain(List<KeyRange> ranges, ByteString key) {
        return ranges.stream().anyMatch(range -> range.contains(key));
    }

    private static String key(Random random) {
        return "" + (char) ('a' + random.nextInt(4)) + (random.nextBoolean() ? "" : "b");
    }

    private static String end(Random random) {
        return random.nextInt(3) == 0 ? "" : key(random);
    }

    private static Permission permission(String key, String end) {
        return Permission.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setRangeEnd(ByteString.copyFromUtf8(end))
                .build();
    }

    private static KeyRange range(String key, String end) {
        return KeyRange.of(ByteString.copyFromUtf8(key), ByteString.copyFromUtf8(end));
    }

    private static List<ByteString> keys(String prefix, int more) {
        List<ByteString> keys = new ArrayList<>();
        if (!prefix.isEmpty()) {
            keys.add(ByteString.copyFromUtf8(prefix));
        }
        for (char letter = 'a'; more > 0 && letter <= 'e'; letter++) {
            keys.addAll(keys(prefix + letter, more - 1));
        }
        return keys;
    }
}
