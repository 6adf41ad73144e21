package io.metastore.node.browse;

import static io.metastore.node.browse.StateFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.api.admin.Index;
import io.metastore.api.admin.IndexList;
import io.metastore.engine.WriteBatch;
import io.metastore.index.IndexStore;
import io.metastore.metrics.Meters;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.ManualTimer;
import io.metastore.node.TestEnvironment;
import io.metastore.node.index.Indexes;
import io.metastore.node.index.Lookup;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.query.Omissions;
import io.metastore.query.Query;
import io.metastore.sharing.Budget;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** A search with an index against a scan. */
@Tag("slow")
final class IndexedSearchTest {
    private static final List<String> FIELDS =
            List.of(
                    "\"a\"",
                    "\"b\"",
                    "\"\"",
                    "\"1\"",
                    "1",
                    "1.0",
                    "10e-1",
                    "2",
                    "-0.0",
                    "true",
                    "null",
                    "[]",
                    "[null]",
                    "[\"a\",1,\"a\"]",
                    "[[\"b\"],{}]",
                    "{}",
                    "\"\\\"a\\\"\"",
                    "[" + "7,".repeat(300) + "\"a\"]");
    private static final List<String> WANTED =
            List.of("a", "b", "", "1", "1.00", "0", "7", "true", "null", "\"a\"");
    private static final ReadableKeys ALL = new ReadableKeys(List.of(KeyRange.everything()), false);

    @TempDir private Path directory;

    private final ManualTimer thread = new ManualTimer();
    private final TestEnvironment environment = new TestEnvironment(thread);
    private long limitBytes = Long.MAX_VALUE;
    private final Budget memory = new Budget(() -> limitBytes);
    private long nanos;

    private Indexes start(StateFixture state, Budget own) {
        // Each look at the clock takes a third of a step.
        var hurried =
                new NodeEnvironment(
                        environment,
                        () -> nanos += 3_500_000,
                        () -> 0,
                        () -> 1,
                        Meters.NONE,
                        environment);
        return new Indexes(
                state.store,
                new IndexStore(state.engine),
                own,
                new CorruptionGuard(environment::failed),
                hurried);
    }

    private static void declare(StateFixture state, String prefix, String... fields) {
        IndexList.Builder list = IndexList.newBuilder();
        for (String field : fields) {
            list.addIndexesBuilder().setName(field).setPrefix(bytes(prefix)).setField(field);
        }
        try (WriteBatch batch = state.engine.begin()) {
            new IndexStore(state.engine).replace(batch, list.build());
            batch.commit();
        }
    }

    private void settle(Indexes indexes) {
        indexes.tick();
        thread.runDue();
    }

    private static FindRequest request(String prefix, String where) {
        return new FindRequest(
                bytes(prefix),
                ByteString.EMPTY,
                FindRequest.Where.KEY,
                ByteString.EMPTY,
                1000,
                ReadPoint.NEWEST,
                Query.parse("", where, ""));
    }

    private static Found page(
            StateFixture state, Lookup lookup, FindRequest request, ReadableKeys keys) {
        try (ReadTxn txn = state.store.read()) {
            return new TextSearch(request, keys, AnswerRoom.UNBOUNDED, () -> 0).run(txn, lookup);
        }
    }

    private static Found find(StateFixture state, Indexes indexes, String where) {
        FindRequest request = request("p/", where);
        return page(state, indexes.lookup(request.prefix(), request.query()), request, ALL);
    }

    @ParameterizedTest
    @SeedSource(24)
    void answers_equal_those_of_a_scan_through_writes_compactions_and_restarts(long seed) {
        try (StateFixture state =
                seed % 24 < 2 ? StateFixture.onDisk(directory) : StateFixture.inMemory()) {
            declare(state, "p/", "f", "metadata.labels.app", "list.f");
            var run = new Run(state, new Random(seed));
            for (int step = 0; step < 500; step++) {
                run.disturb();
                if (step % 3 == 0) {
                    run.compare();
                }
            }
            assertThat(run.indexedPages).isGreaterThan(30);

            // It has what a new one has.
            settle(run.indexes);
            Indexes fresh = start(state, memory.part(1, () -> Long.MAX_VALUE));
            settle(fresh);
            assertThat(run.indexes.memoryBytes()).isEqualTo(fresh.memoryBytes()).isPositive();
            assertThat(environment.lines).isEmpty();
        }
    }

    private final class Run {
        private final StateFixture state;
        private final Random random;
        private Indexes indexes;
        private int indexedPages;

        Run(StateFixture state, Random random) {
            this.state = state;
            this.random = random;
            indexes = start(state, memory.part(1, () -> Long.MAX_VALUE));
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        private ByteString key() {
            return bytes(any(List.of("o", "p/", "p/", "p/", "p/x", "q")) + random.nextInt(12));
        }

        private ByteString value() {
            return bytes(
                    switch (random.nextInt(12)) {
                        case 0 -> "text";
                        case 1 -> "k8s:enc:aescbc:v1:";
                        case 2 -> "{}";
                        default ->
                                "{\"f\":%s,\"metadata\":{\"labels\":{\"app\":%s}},\"list\":[{\"f\":%s},{}]}"
                                        .formatted(any(FIELDS), any(FIELDS), any(FIELDS));
                    });
        }

        private long revision() {
            long oldest = Math.max(1, state.store.compactRevision());
            long newest = state.store.revision();
            return random.nextBoolean() ? newest : random.nextLong(oldest, newest + 1);
        }

        void disturb() {
            int choice = random.nextInt(200);
            if (choice < 90) {
                Set<ByteString> keys = new LinkedHashSet<>(List.of(key(), key()));
                state.write(txn -> keys.forEach(key -> txn.put(key, value(), 0)));
            } else if (choice < 115) {
                state.delete(key());
            } else if (choice < 118) {
                state.write(txn -> txn.deleteRange(key(), key(), deleted -> {}));
            } else if (choice < 130) {
                compact(revision());
            } else if (choice < 131) {
                indexes.close();
                indexes = start(state, memory.part(1, () -> Long.MAX_VALUE));
            } else {
                indexes.tick();
                for (int rounds = random.nextInt(12); rounds > 0; rounds--) {
                    thread.runFirst();
                }
            }
        }

        private void compact(long revision) {
            if (revision > state.store.compactRevision()) {
                state.startCompaction(revision);
            }
            if (random.nextBoolean()) {
                state.finishCompaction();
            }
        }

        private Query query() {
            return switch (random.nextInt(5)) {
                case 0 -> Query.parse("app in (a,1,)", "", "f");
                case 1 -> Query.parse("app=b", "f!=a", "");
                case 2 -> Query.parse("", "list.f=%s,f=%s".formatted(any(WANTED), any(WANTED)), "");
                case 3 -> Query.parse("app notin (a)", "f!=" + any(WANTED), "");
                default -> Query.parse("", "f=" + any(WANTED), "list");
            };
        }

        private ReadableKeys readable(ByteString prefix) {
            List<KeyRange> permitted =
                    random.nextBoolean()
                            ? ALL.ranges()
                            : List.of(
                                    KeyRange.of(bytes("p/1"), ByteString.EMPTY),
                                    KeyRange.of(bytes("p/11"), bytes("p/5")),
                                    KeyRange.of(bytes("p/x3"), bytes("r")));
            return new ReadableKeys(
                    permitted.stream()
                            .map(KeyRange.ofPrefix(prefix)::intersection)
                            .filter(range -> !range.isEmpty())
                            .toList(),
                    false);
        }

        void compare() {
            ByteString prefix = bytes(any(List.of("p/", "p/", "p/", "p/x", "")));
            ByteString text = bytes(any(List.of("", "", "1")));
            ReadableKeys keys = readable(prefix);
            Query query = query();
            var at = new ReadPoint(revision(), true);
            Found scan =
                    page(
                            state,
                            Lookup.NONE,
                            new FindRequest(
                                    prefix,
                                    text,
                                    FindRequest.Where.KEY,
                                    ByteString.EMPTY,
                                    1000,
                                    at,
                                    query),
                            keys);

            List<Found.Hit> hits = new ArrayList<>();
            Omissions omissions = Omissions.NONE;
            for (ByteString from = ByteString.EMPTY; from != null; ) {
                Lookup lookup = indexes.lookup(prefix, query);
                if (random.nextBoolean()) {
                    state.put(key(), value());
                    thread.runFirst();
                }
                Found page =
                        page(
                                state,
                                lookup,
                                new FindRequest(
                                        prefix, text, FindRequest.Where.KEY, from, 2, at, query),
                                keys);
                hits.addAll(page.hits());
                omissions = omissions.plus(page.omissions());
                indexedPages += page.index().isEmpty() ? 0 : 1;
                from = page.next();
            }
            assertThat(hits).isEqualTo(scan.hits());
            assertThat(omissions).isEqualTo(scan.omissions());
        }
    }

    private static StateFixture hundredKeys(String... fields) {
        StateFixture state = StateFixture.inMemory();
        for (int i = 0; i < 100; i++) {
            state.put("p/" + i, "{\"f\":%d,\"g\":%d}".formatted(i % 50, i % 2));
        }
        declare(state, "p/", fields);
        return state;
    }

    @Test
    void a_search_scans_while_the_index_is_built_and_then_reads_only_the_hits_of_the_best() {
        try (StateFixture state = hundredKeys("g", "f")) {
            Indexes indexes = start(state, memory);
            indexes.tick();
            thread.runFirst();
            assertThat(find(state, indexes, "f=7"))
                    .extracting(Found::scanned, Found::index, Found::scanReason)
                    .containsExactly(100L, "", "the index f is being built");

            settle(indexes);
            assertThat(find(state, indexes, "g=1,f=7"))
                    .extracting(Found::scanned, Found::index, Found::scanReason)
                    .containsExactly(2L, "f", "");
            assertThat(find(state, indexes, "f>7"))
                    .extracting(Found::scanned, Found::index, Found::scanReason)
                    .containsExactly(100L, "", "");
        }
    }

    @Test
    void an_overtaken_index_stays_in_use_and_forgets_the_keys_whose_deletions_it_has_missed() {
        try (StateFixture state = hundredKeys("f")) {
            Indexes indexes = start(state, memory);
            settle(indexes);
            state.delete(bytes("p/7"));
            state.put("p/8", "{\"f\":7}");
            state.compact(state.store.revision());

            Found overtaken = find(state, indexes, "f=7");
            settle(indexes);
            Found later = find(state, indexes, "f=7");

            assertThat(overtaken.hits())
                    .isEqualTo(later.hits())
                    .extracting(hit -> hit.version().getKey())
                    .containsExactly(bytes("p/57"), bytes("p/8"));
            assertThat(List.of(overtaken.scanned(), later.scanned())).containsExactly(3L, 2L);
        }
    }

    @Test
    void a_search_scans_while_the_index_is_far_behind() {
        try (StateFixture state = hundredKeys("f")) {
            Indexes indexes = start(state, memory);
            settle(indexes);
            state.write(
                    txn ->
                            IntStream.rangeClosed(0, 20_000)
                                    .forEach(i -> txn.put(bytes("o" + i), ByteString.EMPTY, 0)));

            Found behind = find(state, indexes, "f=7");
            assertThat(behind.hits()).hasSize(2);
            assertThat(behind.scanReason()).contains("too far from the revision");
            settle(indexes);
            assertThat(find(state, indexes, "f=7").index()).isEqualTo("f");
        }
    }

    @Test
    void an_index_beyond_the_limit_gives_its_memory_back_until_there_is_more() {
        try (StateFixture state = hundredKeys("f")) {
            limitBytes = 5000;
            Indexes indexes = start(state, memory);
            settle(indexes);
            settle(indexes);

            Found found = find(state, indexes, "f=7");
            assertThat(found.hits()).hasSize(2);
            assertThat(found.scanReason()).contains("does not fit", "index-memory-bytes");
            assertThat(indexes.memoryBytes()).isZero();
            assertThat(environment.lines)
                    .singleElement()
                    .asString()
                    .contains("the index f does not fit");

            limitBytes = 50_000;
            settle(indexes);
            assertThat(find(state, indexes, "f=7").index()).isEqualTo("f");
        }
    }

    @Test
    void an_index_that_was_too_large_is_tried_again_later() {
        try (StateFixture state = hundredKeys("f")) {
            limitBytes = 5000;
            Indexes indexes = start(state, memory);
            settle(indexes);
            state.write(txn -> txn.deleteRange(bytes("p/1"), bytes("p/9"), deleted -> {}));

            nanos += TimeUnit.MINUTES.toNanos(10);
            settle(indexes);
            assertThat(find(state, indexes, "f=9").index()).isEqualTo("f");
        }
    }

    @Test
    void a_tenant_has_its_share_and_its_quota_and_a_removed_one_leaves_room_for_others() {
        try (StateFixture state = hundredKeys("f")) {
            limitBytes = 20_000;
            for (Budget small :
                    List.of(memory.part(4, () -> 1L << 30), memory.part(1, () -> 5000))) {
                Indexes indexes = start(state, small);
                settle(indexes);
                assertThat(find(state, indexes, "f=7").scanReason()).contains("does not fit");
            }

            Indexes first = start(state, memory.part(1, () -> 1L << 30));
            Indexes second = start(state, memory.part(1, () -> 1L << 30));
            settle(first);
            settle(second);
            assertThat(find(state, first, "f=7").index()).isEqualTo("f");
            assertThat(find(state, second, "f=7").scanReason()).contains("does not fit");

            first.close();
            settle(second);
            assertThat(find(state, second, "f=7").index()).isEqualTo("f");
        }
    }

    @Test
    void without_an_index_no_work_is_started() {
        try (StateFixture state = hundredKeys()) {
            start(state, memory).tick();
            assertThat(thread.waiting()).isZero();
        }
    }

    @Test
    void a_snapshot_brings_declarations_and_a_user_may_run_several_narrow_searches() {
        var member = new BrowseFixture(thread);
        member.put(bytes("p/1"), bytes("{\"f\":7}"));
        try (WriteBatch batch = member.member.engine.begin()) {
            var index = Index.newBuilder().setName("by-f").setField("f");
            new IndexStore(member.member.engine)
                    .replace(batch, IndexList.newBuilder().addIndexes(index).build());
            batch.commit();
        }
        member.member.stores.state().reload();
        member.indexes.tick();
        member.member.timer.runDue();

        List<CompletionStage<Found>> found =
                Stream.generate(
                                () ->
                                        member.service.find(
                                                request("p/", "f=7"), BrowseFixture.user("alice")))
                        .limit(3)
                        .toList();
        thread.runDue();
        assertThat(found).extracting(one -> member.await(one).index()).containsOnly("by-f");
    }
}
