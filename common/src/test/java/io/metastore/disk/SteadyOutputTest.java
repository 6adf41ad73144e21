package io.metastore.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SteadyOutputTest {
    private static final int BLOCK_BYTES = 256 << 10;

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final List<Integer> syncedAt = new ArrayList<>();
    private final SteadyOutput output =
            new SteadyOutput(
                    Channels.newChannel(written), () -> syncedAt.add(written.size() / BLOCK_BYTES));

    @Test
    void the_disk_never_has_to_catch_up_with_more_than_one_part() throws IOException {
        for (int block = 0; block < 10; block++) {
            output.write(ByteBuffer.allocate(BLOCK_BYTES));
        }

        assertThat(syncedAt).containsExactly(4, 8);
    }

    @Test
    void a_small_file_is_left_to_the_last_sync() throws IOException {
        output.write(ByteBuffer.allocate(SteadyOutput.PART_BYTES - 1));

        assertThat(syncedAt).isEmpty();
    }

    @Test
    void a_paced_file_pauses_for_five_times_the_time_of_each_part_up_to_a_limit()
            throws IOException {
        long[] now = {0};
        List<Long> pauses = new ArrayList<>();
        SteadyOutput.Sync paced =
                SteadyOutput.paced(
                        () -> now[0] += 100,
                        () -> now[0],
                        nanos -> {
                            pauses.add(nanos);
                            now[0] += nanos;
                        });

        for (long work : new long[] {400, 50, SteadyOutput.PAUSE_NANOS_MAX}) {
            now[0] += work;
            paced.run();
        }

        assertThat(pauses).containsExactly(2_500L, 750L, SteadyOutput.PAUSE_NANOS_MAX);
    }
}
