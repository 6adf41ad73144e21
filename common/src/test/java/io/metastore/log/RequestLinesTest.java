package io.metastore.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No client can fill the log. */
final class RequestLinesTest {
    private static final String NETTY = "io.netty.channel.DefaultChannelPipeline";

    private final AtomicLong nanos = new AtomicLong();
    private final Filter filter =
            Levels.pacingRequests(
                    () -> new Occasional(Duration.ofSeconds(10), nanos::get)::takeTurn);

    private long loggedOf100(String category, Level level) {
        var line = new LogRecord(level, "a failure");
        line.setLoggerName(category);
        return IntStream.range(0, 100).filter(i -> filter.isLoggable(line)).count();
    }

    @Test
    void each_source_of_failed_requests_has_a_line_every_ten_seconds() {
        assertThat(loggedOf100(NETTY, Level.WARNING)).isOne();
        assertThat(loggedOf100("io.metastore.grpc.Calls", Level.SEVERE)).isOne();
        assertThat(loggedOf100(NETTY, Level.WARNING)).isZero();

        nanos.set(TimeUnit.SECONDS.toNanos(10));

        assertThat(loggedOf100(NETTY, Level.WARNING)).isOne();
    }

    @Test
    void other_lines_are_all_logged() {
        assertThat(loggedOf100("io.metastore.app.LoggedEvents", Level.SEVERE)).isEqualTo(100);
        assertThat(loggedOf100("io.metastore.grpc.Calls", Level.FINE)).isEqualTo(100);
    }
}
