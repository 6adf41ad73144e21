package io.metastore.mvcc;

import static io.metastore.mvcc.StoreFixture.all;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.api.etcdserverpb.RangeRequest.SortTarget;
import io.metastore.engine.Cursor;
import io.metastore.engine.Snapshot;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a range in pieces reads. {@link MvccModelTest} checks what it returns. */
final class RangePiecesTest {
    private static final int KEYS = 500;
    private static final int VALUE_BYTES = 2_000;

    private final StoreFixture fixture = new StoreFixture();
    private long valuesRead;
    private long valuesPeeked;
    private long rowsRead;

    @BeforeEach
    void fill() {
        for (int i = 0; i < KEYS; i++) {
            fixture.put("%03d".formatted(i), "v".repeat(VALUE_BYTES));
        }
    }

    @ParameterizedTest
    @CsvSource({"false,ASCEND", "false,DESCEND", "true,ASCEND", "true,DESCEND"})
    void each_value_is_read_once_and_copied_only_for_the_first_piece(
            boolean past, SortOrder order) {
        assertThat(readInPieces(request(past).setSortOrder(order))).isEqualTo(KEYS);

        assertThat(valuesRead + valuesPeeked).isEqualTo(KEYS);
        assertThat(valuesRead).isLessThanOrEqualTo(10);
        assertThat(rowsRead).isLessThan(5L * KEYS);
    }

    @ParameterizedTest
    @CsvSource({"false,KEY", "false,MOD", "true,KEY", "true,MOD"})
    void a_list_of_keys_reads_no_value(boolean past, SortTarget target) {
        assertThat(readInPieces(request(past).setKeysOnly(true).setSortTarget(target)))
                .isEqualTo(KEYS);

        assertThat(valuesRead).isZero();
    }

    @Test
    void a_piece_that_refers_to_slabs_keeps_its_bytes_when_its_keys_are_overwritten() {
        RangePiece piece;
        try (var txn = new ReadTxn(fixture.engine.snapshot())) {
            piece =
                    txn.nextPiece(
                            txn.firstPiece(request(false).build(), budget()).rest(), budget());
        }
        byte[] before = piece.response().toByteArray();

        for (int i = 0; i < 20 * KEYS; i++) {
            fixture.put("%03d".formatted(i % KEYS), i + "v".repeat(VALUE_BYTES));
            if (i == 10 * KEYS) {
                System.gc();
            }
        }

        assertThat(piece.response().getKvs(0).getValue().asReadOnlyByteBuffer().isDirect())
                .isTrue();
        assertThat(piece.response().toByteArray()).isEqualTo(before);
    }

    private RangeRequest.Builder request(boolean past) {
        RangeRequest.Builder request = all().setRevision(fixture.store.revision());
        if (past) {
            fixture.put("later", "");
        }
        return request;
    }

    /** Returns the number of keys. */
    private int readInPieces(RangeRequest.Builder request) {
        try (var txn = new ReadTxn(counting(Snapshot.class, fixture.engine.snapshot()))) {
            RangePiece piece = txn.firstPiece(request.build(), budget());
            assertThat(piece.rest()).isNotNull();
            int keys = piece.response().getKvsCount();
            while (piece.rest() != null) {
                piece = txn.nextPiece(piece.rest(), budget());
                keys += piece.response().getKvsCount();
            }
            return keys;
        }
    }

    private static PieceBudget budget() {
        return new PieceBudget(AnswerRoom.UNBOUNDED, 10 * VALUE_BYTES);
    }

    private <T> T counting(Class<T> type, T source) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            Object result = method.invoke(source, arguments);
                            rowsRead += method.getName().equals("next") ? 1 : 0;
                            valuesRead +=
                                    result instanceof byte[] row && row.length > VALUE_BYTES
                                            ? 1
                                            : 0;
                            valuesPeeked += method.getName().equals("peekValue") ? 1 : 0;
                            return result instanceof Cursor cursor
                                    ? counting(Cursor.class, cursor)
                                    : result;
                        }));
    }
}
