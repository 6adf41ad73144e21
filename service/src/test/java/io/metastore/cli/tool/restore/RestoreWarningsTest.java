package io.metastore.cli.tool.restore;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RestoreWarningsTest {
    @Test
    void a_disk_that_is_smaller_than_the_backup_gets_a_warning() {
        assertThat(RestoreWarnings.ofDisk(20_000_000, 20_000_000)).isEmpty();
        assertThat(RestoreWarnings.ofDisk(20_000_000, 10_000_000).orElseThrow())
                .contains("may need 20 MB", "10 MB free", "compaction");
    }
}
