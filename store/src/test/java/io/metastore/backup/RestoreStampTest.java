package io.metastore.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestoreStampTest {
    @ParameterizedTest
    @CsvSource({
        "prod, 2, 0, true",
        "prod, 2, 60, true",
        "prod, 2, 61, false",
        "prod, 4, 0, false",
        "test, 2, 0, false"
    })
    void only_a_recent_and_unused_file_of_the_same_backup_counts(
            String origin, long revision, long minutesLater, boolean counts) {
        var now = new RestoreStamp(origin, revision, minutesLater * 60_000);

        assertThat(new RestoreStamp("prod", 2, 0).isAsRecentAs(now)).isEqualTo(counts);
    }
}
