package io.metastore.cli.etcdctl.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SourceLagTest {
    private static final long SECOND = 1_000_000_000;

    private final SourceLag lag = new SourceLag();

    @Test
    void the_delay_is_the_age_of_the_first_revision_that_is_missing() {
        lag.copied(10);
        lag.observe(10, SECOND);
        assertThat(lag.text(9 * SECOND)).isEqualTo("up to date at revision 10");

        lag.observe(15, 2 * SECOND);
        lag.observe(30, 5 * SECOND);
        assertThat(lag.text(9 * SECOND)).isEqualTo("20 revisions and 7 s behind");

        lag.copied(15);
        assertThat(lag.text(9 * SECOND)).isEqualTo("15 revisions and 4 s behind");
        lag.copied(30);
        assertThat(lag.text(9 * SECOND)).isEqualTo("up to date at revision 30");
    }

    @Test
    void many_observations_keep_both_ends() {
        for (int second = 1; second <= 10_000; second++) {
            lag.observe(second, second * SECOND);
        }
        assertThat(lag.text(10_000 * SECOND)).isEqualTo("10000 revisions and 9999 s behind");
    }
}
