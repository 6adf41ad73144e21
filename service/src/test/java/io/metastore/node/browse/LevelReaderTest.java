package io.metastore.node.browse;

import static io.metastore.node.browse.StateFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.WriteTxn;
import io.metastore.mvcc.row.KeyRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

final class LevelReaderTest {
    private static final ByteString SLASH = bytes("/");
    private static final int WRITES = 120;

    @ParameterizedTest
    @SeedSource(30)
    void levels_in_memory_are_those_of_the_model(long seed) {
        try (StateFixture state = StateFixture.inMemory()) {
            compareWithModel(state, new Random(seed));
        }
    }

    @Test
    void levels_on_disk_are_those_of_the_model(@TempDir Path directory) {
        try (StateFixture state = StateFixture.onDisk(directory)) {
            compareWithModel(state, new Random(1));
        }
    }

    private static void compareWithModel(StateFixture state, Random random) {
        PastStates model = new PastStates();
        for (int i = 0; i < WRITES; i++) {
            ByteString key = StateFixture.randomKey(random);
            if (random.nextInt(3) == 0) {
                state.delete(key);
                model.delete(key);
            } else {
                state.put(key, SLASH);
                model.put(key, SLASH);
            }
        }
        long compacted = 1L + random.nextInt((int) model.revision());
        state.compact(compacted);
        for (int i = 0; i < WRITES; i++) {
            ByteString prefix =
                    random.nextInt(4) == 0 ? ByteString.EMPTY : StateFixture.randomKey(random);
            ByteString delimiter = random.nextInt(4) == 0 ? bytes("//") : SLASH;
            long revision =
                    random.nextBoolean()
                            ? model.revision()
                            : compacted + random.nextInt((int) (model.revision() - compacted) + 1);
            assertThat(pages(state, prefix, delimiter, revision, 1 + random.nextInt(9)))
                    .isEqualTo(level(model, prefix, delimiter, revision));
        }
    }

    /** The names of all entries, read page by page. */
    private static List<ByteString> pages(
            StateFixture state, ByteString prefix, ByteString delimiter, long revision, int limit) {
        List<ByteString> names = new ArrayList<>();
        ByteString from = ByteString.EMPTY;
        while (from != null) {
            ReadPoint at = new ReadPoint(revision, true);
            Level page = read(state, new LevelRequest(prefix, delimiter, from, limit, false, at));
            assertThat(page.entries()).hasSizeLessThanOrEqualTo(limit);
            page.entries().forEach(entry -> names.add(name(entry)));
            from = page.next();
        }
        return names;
    }

    /** The same from all keys of the model. */
    private static List<ByteString> level(
            PastStates model, ByteString prefix, ByteString delimiter, long revision) {
        return model.at(revision).keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> nameIn(key, prefix.size(), delimiter))
                .distinct()
                .toList();
    }

    private static ByteString nameIn(ByteString key, int prefixSize, ByteString delimiter) {
        for (int end = prefixSize + delimiter.size(); end <= key.size(); end++) {
            if (key.substring(prefixSize, end).endsWith(delimiter)) {
                return key.substring(0, end);
            }
        }
        return key;
    }

    private static ByteString name(LevelEntry entry) {
        return entry instanceof LevelEntry.Key key
                ? key.version().getKey()
                : ((LevelEntry.Folder) entry).prefix();
    }

    @Test
    void a_folder_costs_one_seek_however_many_keys_it_has() {
        try (StateFixture state = StateFixture.inMemory()) {
            for (int i = 0; i < 1000; i++) {
                state.put("/folder" + i % 10 + "/" + i, "value");
            }
            long before = state.store.revision();
            state.put("/folder0/new", "value");

            assertThat(pages(state, SLASH, SLASH, 0, 100)).hasSize(10);
            assertThat(state.engine.takeScans()).isEqualTo(11);
            assertThat(pages(state, SLASH, SLASH, before, 100)).hasSize(10);
            assertThat(state.engine.takeScans()).isEqualTo(11);
        }
    }

    @Test
    void a_page_ends_early_after_many_deleted_keys() {
        try (StateFixture state = StateFixture.inMemory()) {
            int keys = (int) LevelReader.ROWS_MAX;
            state.write(txn -> putNumbered(txn, keys));
            state.write(txn -> txn.deleteRange(bytes("k"), bytes("l"), deleted -> {}));
            state.put("last", "value");
            long revision = state.store.revision();
            state.put("other", "value");

            ReadPoint at = new ReadPoint(revision, true);
            Level first =
                    read(
                            state,
                            new LevelRequest(
                                    ByteString.EMPTY, SLASH, ByteString.EMPTY, 10, false, at));

            assertThat(first.entries()).isEmpty();
            assertThat(first.next()).isNotNull();
            assertThat(pages(state, ByteString.EMPTY, SLASH, revision, 10))
                    .containsExactly(bytes("last"));
        }
    }

    private static void putNumbered(WriteTxn txn, int keys) {
        for (int i = 0; i < keys; i++) {
            txn.put(bytes("k" + i), SLASH, 0);
        }
    }

    @Test
    void only_readable_keys_are_shown() {
        try (StateFixture state = StateFixture.inMemory()) {
            for (String key : List.of("a/1", "a/2", "b", "c/1", "c/2", "d")) {
                state.put(key, "value");
            }
            ReadableKeys keys =
                    new ReadableKeys(
                            List.of(
                                    KeyRange.of(bytes("a/2"), ByteString.EMPTY),
                                    KeyRange.of(bytes("c/0"), bytes("c/2")),
                                    KeyRange.of(bytes("c/3"), ByteString.EMPTY)),
                            true);
            LevelRequest request =
                    new LevelRequest(
                            ByteString.EMPTY, SLASH, ByteString.EMPTY, 10, false, ReadPoint.NEWEST);
            try (ReadTxn txn = state.store.read()) {
                Level level = new LevelReader(request, keys, AnswerRoom.UNBOUNDED).read(txn);

                assertThat(level.entries())
                        .containsExactly(
                                new LevelEntry.Folder(bytes("a/")),
                                new LevelEntry.Folder(bytes("c/")));
                assertThat(level.restricted()).isTrue();
            }
        }
    }

    @Test
    void values_are_shown_on_request() {
        try (StateFixture state = StateFixture.inMemory()) {
            state.put("key", "value");
            LevelRequest request =
                    new LevelRequest(
                            ByteString.EMPTY, SLASH, ByteString.EMPTY, 10, true, ReadPoint.NEWEST);

            LevelEntry.Key entry = (LevelEntry.Key) read(state, request).entries().get(0);

            assertThat(entry.version().getValue()).isEqualTo(bytes("value"));
            assertThat(entry.valueBytes()).isEqualTo(5);
        }
    }

    private static Level read(StateFixture state, LevelRequest request) {
        KeyRange range = KeyRange.ofPrefix(request.prefix());
        ReadableKeys keys = new ReadableKeys(List.of(range), false);
        try (ReadTxn txn = state.store.read()) {
            return new LevelReader(request, keys, AnswerRoom.UNBOUNDED).read(txn);
        }
    }
}
