package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BusyConnectionsTest {
    @Test
    void only_a_few_read_on_in_each_turn_and_none_is_forgotten() {
        var loop = new EmbeddedChannel();
        var busy = new BusyConnections();
        List<EmbeddedChannel> channels = Stream.generate(EmbeddedChannel::new).limit(5).toList();
        channels.forEach(channel -> busy.add(new ReadGate(channel), 2_000_000, loop.eventLoop()));

        List<Long> reading = new ArrayList<>();
        for (int turn = 0; turn < 4; turn++) {
            reading.add(
                    channels.stream().takeWhile(channel -> channel.config().isAutoRead()).count());
            loop.runScheduledPendingTasks();
        }

        assertThat(reading).containsExactly(0L, 2L, 4L, 5L);
    }
}
