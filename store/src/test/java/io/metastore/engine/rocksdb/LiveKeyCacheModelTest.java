package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.SeedSource;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.EngineException;
import io.metastore.engine.Keyspace;
import io.metastore.engine.LongScanException;
import io.metastore.engine.Rows;
import io.metastore.engine.Snapshot;
import io.metastore.engine.SnapshotSource;
import io.metastore.engine.WriteBatch;
import io.metastore.jdk.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Whatever is in memory, an engine with a key cache reads the same as one without. */
@Tag("slow")
final class LiveKeyCacheModelTest {
    private static final long[] TREE_BYTES = {0, 700, 4000, 15_000, 40_000, 1 << 20, 16 << 20};
    private static final long[] SLAB_BYTES = {0, 512 << 10, 2 << 20, 8 << 20, 32 << 20};
    private static final byte[] FIRST = {};

    @TempDir Path files;
    private Random random;
    private CachedAndPlain both;
    private CacheLimits limits;
    private RocksDbEngine cached;
    private RocksDbEngine plain;
    private long index;

    /** Each compares two snapshots or cursors from earlier, and closes them. */
    private final List<Runnable> lateReads = new ArrayList<>();

    private @Nullable LoadStep step;

    @AfterEach
    void close() {
        cached.close();
        plain.close();
    }

    private void begin(long seed, Executor loading) {
        random = new Random(seed);
        both = new CachedAndPlain(random.nextLong());
        plain = open("plain", CacheLimits.NONE, loading);
        openCached(loading);
    }

    private void openCached(Executor loading) {
        limits = new CacheLimits(oneOf(TREE_BYTES), oneOf(SLAB_BYTES));
        cached = open("cached", limits, loading);
    }

    private RocksDbEngine open(String name, CacheLimits cache, Executor loading) {
        return RocksDbEngine.open(
                files.resolve(name),
                MemoryBudget.BYTES_MIN,
                Rows::metadata,
                cache,
                ValueFileOptions.NONE,
                loading);
    }

    private long oneOf(long[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** One thread plays all parts, so a seed always gives the same order. */
    @ParameterizedTest
    @SeedSource(30)
    void in_any_order_of_commits_loads_restores_and_starts(long seed) throws IOException {
        begin(seed, never -> {});
        for (int i = 0; i < 400; i++) {
            act(random.nextInt(200));
            both.compare(cached, plain);
            assertThat(cached.keyCache().use().heapBytes()).isBetween(0L, limits.treeBytes());
            assertThat(cached.keyCache().use().slabBytes()).isBetween(0L, limits.slabBytes());
        }
        endReadsAndStep();
    }

    private void act(int dice) throws IOException {
        if (dice < 70) {
            write(random.nextInt(8) > 0, () -> {});
        } else if (dice < 150) {
            load();
        } else if (dice < 170) {
            readLater();
        } else if (dice < 182 && !lateReads.isEmpty()) {
            lateReads.remove(random.nextInt(lateReads.size())).run();
        } else if (dice < 192) {
            cached.keyCache().limitHeapTo(oneOf(TREE_BYTES));
        } else if (dice < 195) {
            endReadsAndStep();
            cached.close();
            openCached(never -> {});
        } else if (dice < 198) {
            restore();
        } else if (dice < 199) {
            cached.defragment();
        } else {
            failToCommit();
        }
    }

    private void write(boolean commits, Runnable between) {
        try (WriteBatch ofCached = cached.begin();
                WriteBatch ofPlain = plain.begin()) {
            Runnable committed = both.write(ofCached, ofPlain);
            if (commits) {
                ofPlain.applied(++index, 1);
                ofPlain.commit();
                between.run();
                ofCached.applied(index, 1);
                ofCached.commit();
                committed.run();
            }
        }
    }

    /** Begins a step of the loader or finishes it, so that anything can happen in between. */
    private void load() {
        if (step == null) {
            step = cached.loader().begin();
            return;
        }
        try (LoadStep begun = step) {
            step = null;
            cached.loader().finish(begun, cached.loader().read(begun));
        }
    }

    private void readLater() {
        Snapshot ofCached =
                random.nextBoolean() ? cached.snapshot() : cached.slowSnapshot(() -> {});
        Snapshot ofPlain = plain.snapshot();
        Keyspace latest = both.latest();
        byte[] to = random.nextBoolean() ? null : new byte[] {0, 0, 0, 2};
        Cursor rows = ofCached.scan(latest, FIRST, to, Direction.FORWARD);
        lateReads.add(
                () -> {
                    try (ofPlain) {
                        try (ofCached) {
                            for (int i = 0; i < 5; i++) {
                                both.compare(ofCached, ofPlain);
                            }
                        }
                        Cursor expected = ofPlain.scan(latest, FIRST, to, Direction.FORWARD);
                        assertThat(CachedAndPlain.drain(rows, Direction.FORWARD, 1))
                                .isEqualTo(CachedAndPlain.drain(expected, Direction.FORWARD, 1));
                    }
                });
    }

    private void endReadsAndStep() {
        lateReads.forEach(Runnable::run);
        lateReads.clear();
        if (step != null) {
            load();
        }
    }

    /** Installs a state that the engine with the cache has never had. */
    private void restore() throws IOException {
        try (WriteBatch batch = plain.begin()) {
            Runnable committed = both.write(batch, batch);
            batch.commit();
            committed.run();
        }
        SnapshotSource source;
        if (random.nextBoolean()) {
            Path directory = Files.createTempDirectory(files, "snapshot");
            plain.snapshots().begin(directory).run();
            source = new CheckpointFormat().open(directory);
        } else {
            try (Snapshot state = plain.snapshot()) {
                source = Rows.of(state);
            }
            // Both then have each value twice.
            plain.restore(source);
        }
        cached.restore(source);
    }

    private void failToCommit() {
        List<RowChange> lost = List.of(RowChange.of(Keyspace.LATEST, FIRST, new byte[] {42}));
        Database database = cached.enter();
        try (var _ = cached.begin()) {
            assertThatThrownBy(
                            () ->
                                    cached.commit(
                                            database,
                                            lost,
                                            CommitMetadata.NONE,
                                            options -> {
                                                throw new EngineException("the disk is full");
                                            }))
                    .hasMessage("the disk is full");
        } finally {
            database.leave();
        }
    }

    @ParameterizedTest
    @SeedSource(8)
    void while_other_threads_read_and_load(long seed) {
        begin(seed, task -> Threads.start("key-loader", task));
        Map<Long, Snapshot> expected = new ConcurrentHashMap<>(Map.of(0L, plain.snapshot()));
        var writes = new AtomicBoolean(true);
        List<CompletableFuture<Void>> readers =
                LongStream.range(0, 3)
                        .mapToObj(
                                reader ->
                                        CompletableFuture.runAsync(
                                                () -> read(seed + reader, expected, writes),
                                                task -> Threads.start("reader", task)))
                        .toList();
        try {
            for (int i = 0; i < 300; i++) {
                write(true, () -> expected.put(index, plain.snapshot()));
                if (i % 10 == 0) {
                    cached.keyCache().limitHeapTo(oneOf(TREE_BYTES));
                }
            }
        } finally {
            writes.set(false);
            readers.forEach(CompletableFuture::join);
            expected.values().forEach(Snapshot::close);
        }
    }

    private void read(long seed, Map<Long, Snapshot> expected, AtomicBoolean writes) {
        var reads = new CachedAndPlain(seed);
        for (int i = 0; writes.get(); i++) {
            boolean brief = i % 2 == 0;
            try (Snapshot state = brief ? cached.briefSnapshot() : cached.snapshot()) {
                reads.compare(state, Objects.requireNonNull(expected.get(state.appliedIndex())));
            } catch (LongScanException e) {
                assertThat(brief).isTrue();
            }
        }
    }
}
