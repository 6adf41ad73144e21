package io.metastore.mvcc;

import static io.metastore.mvcc.StoreFixture.ZERO;
import static io.metastore.mvcc.StoreFixture.all;
import static io.metastore.mvcc.StoreFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.engine.Cursor;
import io.metastore.engine.Snapshot;
import io.metastore.sharing.Caches;
import io.metastore.sharing.SharedCache;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class PageCountsTest {
    private final StoreFixture fixture = new StoreFixture();
    private final SharedCache.Share cache = new SharedCache(1 << 20).newShare();
    private final List<PageCounts> members =
            List.of(new PageCounts(cache), new PageCounts(cache), new PageCounts(cache));
    private long rowsRead;

    @Test
    @Tag("slow")
    void a_page_is_what_a_range_returns_whatever_was_asked_before() {
        var random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            if (i % 20 == 0) {
                if (random.nextInt(3) == 0) {
                    fixture.delete(key(random.nextInt(40)));
                } else {
                    fixture.put(key(random.nextInt(40)), "value");
                }
            }
            long revision = fixture.store.revision() - random.nextInt(3);
            RangeRequest.Builder request =
                    RangeRequest.newBuilder()
                            .setKey(bytes(key(random.nextInt(40))))
                            .setRangeEnd(
                                    List.of(ZERO, bytes("0020"), bytes("0030"))
                                            .get(random.nextInt(3)))
                            .setRevision(Math.max(0, revision))
                            .setSortOrder(SortOrder.forNumber(random.nextInt(3)))
                            .setLimit(random.nextInt(4));

            assertThat(page(0, request)).as("%d: %s", i, request).isEqualTo(fixture.range(request));
        }
    }

    @Test
    void a_list_reads_each_key_a_few_times_although_its_pages_go_to_different_members() {
        int keys = 5000;
        RangeRequest.Builder request = firstPageOf(keys);

        for (int first = 0; first < keys; first += 50) {
            RangeResponse page = page(first % members.size(), request);
            assertThat(page.getCount()).isEqualTo(keys - first);
            request.setKey(page.getKvs(49).getKey().concat(ZERO));
            fixture.delete(key(keys - 1 - first));
        }

        assertThat(rowsRead).isBetween((long) keys, 8L * keys);
    }

    @Test
    void two_lists_of_one_revision_each_continue_from_their_own_page() {
        int keys = 5000;
        RangeRequest.Builder request = firstPageOf(keys);
        fixture.put("later", "value");

        for (int first = 0; first < keys / 2; first += 50) {
            for (int from : List.of(first, first + keys / 2)) {
                assertThat(page(0, request.setKey(bytes(key(from)))).getCount())
                        .isEqualTo(keys - from);
            }
        }

        assertThat(rowsRead).isBetween((long) keys, 5L * keys);
    }

    @Test
    void a_descending_list_reads_each_key_a_few_times() {
        int keys = 2000;
        RangeRequest.Builder request = firstPageOf(keys).setSortOrder(SortOrder.DESCEND);
        fixture.put("later", "value");

        for (int left = keys; left > 0; left -= 50) {
            RangeResponse page = page(0, request);
            assertThat(page.getCount()).isEqualTo(left);
            request.setRangeEnd(page.getKvs(49).getKey());
        }

        assertThat(rowsRead).isBetween((long) keys, 8L * keys);
    }

    @Test
    void a_list_counts_anew_when_others_have_taken_the_cache() {
        RangeRequest.Builder request = firstPageOf(1000);
        fixture.put("later", "value");
        assertThat(page(0, request).getCount()).isEqualTo(1000);
        Caches.crowdOut(cache);
        rowsRead = 0;

        assertThat(page(0, request.setKey(bytes(key(50)))).getCount()).isEqualTo(950);
        assertThat(rowsRead).isGreaterThan(950);
    }

    /** Writes that many keys, and returns a request for 50 of them at the resulting revision. */
    private RangeRequest.Builder firstPageOf(int keys) {
        for (int i = 0; i < keys; i++) {
            fixture.put(key(i), "value");
        }
        return all().setLimit(50).setRevision(fixture.store.revision());
    }

    private static String key(int number) {
        return "%04d".formatted(number);
    }

    private RangeResponse page(int member, RangeRequest.Builder request) {
        try (var txn = new ReadTxn(countingRows(Snapshot.class, fixture.engine.snapshot()))) {
            return txn.firstPiece(
                            request.build(),
                            PieceBudget.whole(AnswerRoom.UNBOUNDED),
                            members.get(member))
                    .response();
        }
    }

    private <T> T countingRows(Class<T> type, T source) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            rowsRead += method.getName().matches("next|get") ? 1 : 0;
                            Object result = method.invoke(source, arguments);
                            return result instanceof Cursor cursor
                                    ? countingRows(Cursor.class, cursor)
                                    : result;
                        }));
    }
}
