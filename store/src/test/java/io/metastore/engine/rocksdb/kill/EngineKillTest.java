package io.metastore.engine.rocksdb.kill;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Seeds;
import io.metastore.engine.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * SIGKILL at random moments, also during flush, compaction, checkpoint and restore. Each next life
 * finds exactly the state after some batch, and none before the last acknowledged flush. More
 * kills: {@code -De2e.kills=500}.
 */
@Tag("real-time")
final class EngineKillTest {
    private static final int KILLS = Integer.getInteger("e2e.kills", 12);

    /** With it, eight kills hit every kind of moment. */
    private static final long FIRST_SEED = 7;

    private static final int KILLS_UNTIL_FLUSH_MAX = 100;
    private static final int ALIVE_MILLIS_MAX = 250;
    private static final int DURING_MILLIS_MAX = 30;
    private static final int STARTING_MILLIS_MAX = 400;
    private static final int OPEN_SECONDS_MAX = 300;

    private final Random random = new Random(FIRST_SEED);
    private final Map<KillPoint, Integer> kills = new EnumMap<>(KillPoint.class);
    private int killsWhileOpening;
    private long acknowledged;

    @TempDir Path directory;

    @Test
    @Tag("seeded")
    void every_life_finds_the_state_after_a_whole_batch_and_nothing_flushed_is_lost(TestInfo test) {
        Seeds.of(test, 1).neverMore().forEach(this::killRepeatedly);
    }

    private void killRepeatedly(long seed) throws IOException, InterruptedException {
        random.setSeed(FIRST_SEED + seed);
        Path temporary = Files.createDirectories(directory.resolve("temporary"));
        Path data = Files.createDirectories(directory.resolve("data"));
        long first = System.nanoTime();
        int kill = 0;
        // By chance, all of a few kills may come before the first flush.
        for (; kill < KILLS || (acknowledged == 0 && kill < KILLS_UNTIL_FLUSH_MAX); kill++) {
            killOnce(data, temporary);
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - first);

        try (Engine engine = KilledEngine.open(data)) {
            assertThat(KillWriter.difference(engine)).isNull();
            assertThat(engine.appliedIndex()).isGreaterThanOrEqualTo(acknowledged);
            System.out.printf(
                    "seed %d: %d kills in %d s, while opening %d, else %s; batch %d, flushed %d%n",
                    seed,
                    kill,
                    seconds,
                    killsWhileOpening,
                    kills,
                    engine.appliedIndex(),
                    acknowledged);
        }
        assertThat(acknowledged).as("something was flushed at all").isPositive();
        assertOneLibrary(temporary);
    }

    private void killOnce(Path data, Path temporary) throws InterruptedException {
        boolean opening = random.nextInt(10) == 0;
        KillPoint target = KillPoint.ofWeight(random.nextInt(KillPoint.WEIGHTS));
        boolean any = target == KillPoint.WRITE;
        var process =
                new KilledProcess(
                        data, temporary, random.nextLong(), any ? "opened " : "begin " + target);
        if (opening) {
            TimeUnit.MILLISECONDS.sleep(random.nextInt(STARTING_MILLIS_MAX));
        } else {
            process.awaitLine(OPEN_SECONDS_MAX);
            long millis = random.nextInt(any ? ALIVE_MILLIS_MAX : DURING_MILLIS_MAX);
            TimeUnit.MILLISECONDS.sleep(millis);
        }
        process.kill();
        if (process.opened() < 0) {
            killsWhileOpening++;
        } else {
            kills.merge(process.point(), 1, Integer::sum);
            assertThat(process.opened())
                    .as("applied index found, after this one was acknowledged")
                    .isGreaterThanOrEqualTo(acknowledged);
        }
        acknowledged = Math.max(acknowledged, process.flushed());
    }

    /** RocksDB would unpack its library in every life, and a killed process cannot remove it. */
    private static void assertOneLibrary(Path temporary) throws IOException {
        try (Stream<Path> files = Files.walk(temporary)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .filteredOn(name -> name.startsWith("librocksdb"))
                    .hasSize(1);
        }
    }
}
