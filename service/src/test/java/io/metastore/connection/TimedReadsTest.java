package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.PreferHeapByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("deprecation") // Netty's own signature
final class TimedReadsTest {
    /** Its buffers need no release. */
    private static final ByteBufAllocator HEAP =
            new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT);

    private long nanos;
    private final List<Long> expectedNanos = new ArrayList<>();
    private final RecvByteBufAllocator.Handle reading =
            new TimedReads(() -> nanos, expectedNanos::add).newHandle();

    @ParameterizedTest
    @CsvSource({"3000000, 1", "200000, 10", "0, 32"})
    void a_turn_has_as_many_pieces_as_fit_into_its_time(long pieceNanos, int expected) {
        readTurn(0);
        expectedNanos.clear();

        assertThat(readTurn(pieceNanos)).isEqualTo(expected);
        assertThat(expectedNanos).containsExactly(expected * pieceNanos);
    }

    @Test
    void a_connection_waits_among_the_busy_ones_before_its_first_whole_turn() {
        assertThat(readTurn(1_000)).as("pieces of 2 and 16 KiB").isEqualTo(2);
        assertThat(expectedNanos).containsExactly(2_000_000L);
    }

    @Test
    void a_slow_turn_with_few_bytes_is_not_busy_and_earns_no_whole_turn() {
        assertThat(readTurn(3_000_000)).isEqualTo(1);
        assertThat(expectedNanos).isEmpty();

        assertThat(readTurn(0)).as("pieces of 8 and 16 KiB").isEqualTo(2);
    }

    @Test
    void pieces_shrink_while_each_takes_longer_than_a_turn_and_then_grow_again() {
        readTurn(0);
        assertThat(nextPieceBytes()).isEqualTo(16 << 10);

        for (int expected : List.of(8 << 10, 4 << 10, 2 << 10, 2 << 10)) {
            readTurn(3_000_000);
            assertThat(nextPieceBytes()).isEqualTo(expected);
        }

        readTurn(0);
        assertThat(nextPieceBytes()).isEqualTo(16 << 10);
    }

    @Test
    void a_connection_stays_busy_while_its_pieces_are_small() {
        readTurn(0);
        expectedNanos.clear();

        for (int turn = 0; turn < 6; turn++) {
            readTurn(3_000_000);
        }

        assertThat(expectedNanos).hasSize(6);
    }

    private int nextPieceBytes() {
        return reading.allocate(HEAP).capacity();
    }

    /** Reads from a client that always has more. Returns the number of pieces. */
    private int readTurn(long pieceNanos) {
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
        return pieces;
    }
}
