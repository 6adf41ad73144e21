package io.metastore.node.browse;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadTxn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;

final class KeyHistoryReaderTest {
    private static final int WRITES = 150;

    @ParameterizedTest
    @SeedSource(20)
    void history_is_that_of_the_model_however_far_compaction_is(long seed) {
        Random random = new Random(seed);
        PastStates model = new PastStates();
        try (StateFixture state = StateFixture.inMemory()) {
            for (int i = 0; i < WRITES; i++) {
                write(state, model, random, i);
            }
            long compacted = 1L + random.nextInt((int) model.revision());
            state.startCompaction(compacted);
            compare(state, model, compacted);
            state.finishCompaction();
            compare(state, model, compacted);
        }
    }

    private static void write(StateFixture state, PastStates model, Random random, int number) {
        ByteString key = key(random.nextInt(10));
        if (random.nextInt(3) == 0) {
            state.delete(key);
            model.delete(key);
        } else {
            ByteString value = ByteString.copyFromUtf8("value " + number);
            state.put(key, value);
            model.put(key, value);
        }
    }

    private static void compare(StateFixture state, PastStates model, long compacted) {
        for (int i = 0; i < 10; i++) {
            assertThat(pages(state, key(i), 1 + i)).isEqualTo(changes(model, key(i), compacted));
        }
    }

    private static List<String> pages(StateFixture state, ByteString key, int limit) {
        List<String> all = new ArrayList<>();
        long before = 0;
        do {
            var request = new KeyHistoryRequest(key, before, limit, true, true);
            try (ReadTxn txn = state.store.read()) {
                KeyHistory page = new KeyHistoryReader(request, AnswerRoom.UNBOUNDED).read(txn);
                page.changes().forEach(change -> all.add(text(change)));
                before = page.next();
            }
        } while (before != 0);
        return all;
    }

    private static String text(KeyChange change) {
        String what =
                change.type() == EventType.DELETE
                        ? "deleted"
                        : change.version().getValue().toStringUtf8();
        return change.version().getModRevision() + " " + what;
    }

    /** Newest first, down to the version that the compaction kept. */
    private static List<String> changes(PastStates model, ByteString key, long compacted) {
        List<String> all = new ArrayList<>();
        for (long revision = model.revision(); revision > 1; revision--) {
            ByteString value = model.at(revision).get(key);
            if (!Objects.equals(value, model.at(revision - 1).get(key))) {
                boolean gone = value == null && revision < compacted;
                if (!gone) {
                    all.add(revision + " " + (value == null ? "deleted" : value.toStringUtf8()));
                }
                if (revision <= compacted) {
                    return all;
                }
            }
        }
        return all;
    }

    private static ByteString key(int number) {
        return ByteString.copyFrom(new byte[] {(byte) (number % 2), (byte) number});
    }
}
