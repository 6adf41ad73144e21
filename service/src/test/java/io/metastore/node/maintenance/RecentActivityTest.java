package io.metastore.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.node.SoloMember;
import io.metastore.node.maintenance.RecentActivity.Sample;
import org.junit.jupiter.api.Test;

/** The figures that a member keeps. */
final class RecentActivityTest {
    private static Sample at(long unixMillis) {
        return new Sample(unixMillis, 0, 0, null, null, 0, 0, 0, 0);
    }

    @Test
    void it_keeps_an_hour_in_the_order_of_time() throws Exception {
        try (SoloMember member = new SoloMember()) {
            RecentActivity recent = member.node().services().recent();
            for (long i = 1; i <= 1000; i++) {
                recent.add(at(i * RecentActivity.SAMPLE_MILLIS));
            }
            assertThat(recent.after(0)).hasSize(720).startsWith(at(1_405_000));
            assertThat(recent.after(4_990_000)).containsExactly(at(4_995_000), at(5_000_000));

            recent.add(at(4_991_000));
            assertThat(recent.after(4_985_000)).containsExactly(at(4_990_000), at(4_991_000));
        }
    }
}
