package io.metastore.copy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real agent and the real follower in virtual time. {@code -Dlives.minutes=N} sets the length
 * of a life, {@code -Dlives.seeds=N} their number, {@code -Dlives.seed=S} repeats one, and {@code
 * -Dlives.verbose=true} prints what happens.
 */
@Tag("any-java")
@Tag("lives")
class LifeTest {
    private static final long MILLIS = Long.getLong("lives.minutes", 30) * Stage.MINUTE;
    private static final int SEEDS = Integer.getInteger("lives.seeds", 4);
    private static final long SEED = Long.getLong("lives.seed", -1);

    /** What the lives together must have gone through; otherwise they prove little. */
    private static final List<String> EXERCISED =
            List.of(
                    "restored sources",
                    "the clock is wrong",
                    "the bucket loses old files",
                    "a member lags while users change",
                    "standbys with a gap",
                    "standbys with another history",
                    "recent standbys",
                    "restores while ready",
                    "restores to a time",
                    "restores to a revision");

    @TempDir private Path directory;

    private Map<String, Long> live(long seed, long millis) {
        try {
            return Life.run(seed, millis, Files.createTempDirectory(directory, "life"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void backups_and_standbys_keep_their_promises_under_faults() {
        LongStream seeds = SEED >= 0 ? LongStream.of(SEED) : Seeds.of(SEEDS);
        List<Map<String, Long>> lives =
                seeds.parallel().mapToObj(seed -> live(seed, MILLIS)).toList();
        if (lives.size() * MILLIS >= 2 * Stage.HOUR) {
            assertThat(lives.stream().flatMap(counts -> counts.keySet().stream()))
                    .containsAll(EXERCISED);
        }
    }

    @Test
    void the_same_seed_makes_the_same_life() {
        assertThat(live(3, 3 * Stage.MINUTE)).isEqualTo(live(3, 3 * Stage.MINUTE));
    }
}
