package io.metastore.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What the leader tells those who ask why it repairs nothing. */
final class RepairRefusalsTest {
    private long nanos;
    private final RepairRefusals refusals = new RepairRefusals(line -> {}, () -> nanos);

    @Test
    void the_last_reason_is_told_while_it_is_recent() {
        refusals.refused(3, "free 7 MiB");
        refusals.refused(3, "free 8 MiB");
        assertThat(refusals.recent()).isEqualTo("cannot repair member 3: free 8 MiB");

        nanos += RepairRefusals.RECENT_NANOS;
        assertThat(refusals.recent()).isEmpty();
    }
}
