package io.metastore.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestoreStampTest {
    @ParameterizedTest
    @CsvSource({
        "prod, 100, 0, true",
        "prod, 100, 60, true",
        "prod, 100, 61, false",
        "prod, 2000000000, 0, false",
        "prod, 4000000000, 0, false",
        "test, 100, 0, false"
    })
    void only_a_recent_and_unused_file_of_the_same_backup_counts(
            String origin, long highestRevision, long minutesLater, boolean counts) {
        var stamp = new RestoreStamp("prod", 2_000_000_000, 0);

        assertThat(stamp.isRecentIn(origin, highestRevision, minutesLater * 60_000))
                .isEqualTo(counts);
    }
}
