package io.metastore.copy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real agent and the real follower in virtual time. {@code -Dlives.minutes=N} sets the length
 * of a life, {@code -Dlives.seeds=N} their number, and {@code -Dlives.verbose=true} prints what
 * happens.
 */
@Tag("lives")
@Tag("slow")
class LifeTest {
    private static final long USUAL_MINUTES = 30;
    private static final long MILLIS = Long.getLong("lives.minutes", USUAL_MINUTES) * Stage.MINUTE;
    private static final int SEEDS = Integer.getInteger("lives.seeds", 4);

    /** The length of the one fixed life in a build with few seeds. */
    private static final long SHORT_MILLIS = Long.getLong("lives.minutes", 3) * Stage.MINUTE;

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
                    "restores to a revision",
                    "restores of tenants while ready",
                    "restores of tenants to a time",
                    "tenants that are copied again");

    @TempDir private Path directory;

    private Map<String, Long> live(long seed, long millis) {
        try {
            return Life.run(seed, millis, Files.createTempDirectory(directory, "life"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long lengthMillis(Seeds seeds, long seed) {
        if (seeds.areNew()) {
            return MILLIS;
        }
        if (seed >= SEEDS) {
            // A seed of FailedSeeds has failed in a life of this length.
            return USUAL_MINUTES * Stage.MINUTE;
        }
        return seeds.areEnough() ? MILLIS : SHORT_MILLIS;
    }

    @Test
    @Tag("seeded")
    void backups_and_standbys_keep_their_promises_under_faults(TestInfo test) {
        Seeds seeds = Seeds.of(test, SEEDS);
        List<Map<String, Long>> lives = seeds.map(seed -> live(seed, lengthMillis(seeds, seed)));
        if (seeds.areEnough() && lives.size() * MILLIS >= 2 * Stage.HOUR) {
            assertThat(lives.stream().flatMap(counts -> counts.keySet().stream()))
                    .containsAll(EXERCISED);
        }
    }

    @Test
    void the_same_seed_makes_the_same_life() {
        assertThat(live(3, 3 * Stage.MINUTE)).isEqualTo(live(3, 3 * Stage.MINUTE));
    }
}
