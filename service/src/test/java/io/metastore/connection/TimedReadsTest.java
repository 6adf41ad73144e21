package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TimedReadsTest {
    private long nanos;
    private boolean busy;

    @ParameterizedTest
    @CsvSource({"3000000, 1", "200000, 10", "0, 32"})
    @SuppressWarnings("deprecation") // Netty's own signature
    void a_turn_has_as_many_pieces_as_fit_into_its_time(long pieceNanos, int expected) {
        var reading = new TimedReads(() -> nanos, turnNanos -> busy = true).newHandle();
        reading.reset(new EmbeddedChannel().config());

        int pieces = 0;
        do {
            reading.attemptedBytesRead(reading.guess());
            reading.lastBytesRead(reading.guess());
            reading.incMessagesRead(1);
            nanos += pieceNanos;
            pieces++;
        } while (reading.continueReading());
        reading.readComplete();

        assertThat(pieces).isEqualTo(expected);
        assertThat(busy).isEqualTo(pieces > 1);
    }
}
