package io.metastore.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NewestConnectionsTest {
    @Test
    void the_oldest_connection_makes_room_and_is_counted() {
        var dropped = new AtomicInteger();
        var connections =
                new NewestConnections(
                        2,
                        new PeerTraffic() {
                            @Override
                            public void connectionDropped() {
                                dropped.incrementAndGet();
                            }
                        });
        List<EmbeddedChannel> channels = Stream.generate(EmbeddedChannel::new).limit(4).toList();
        channels.subList(0, 2).forEach(connections::add);
        channels.get(1).finish();
        connections.add(channels.get(2));
        assertThat(dropped).hasValue(0);

        connections.add(channels.get(3));
        assertThat(channels)
                .extracting(EmbeddedChannel::isOpen)
                .containsExactly(false, false, true, true);
        assertThat(dropped).hasValue(1);
    }
}
