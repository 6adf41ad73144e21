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
}
