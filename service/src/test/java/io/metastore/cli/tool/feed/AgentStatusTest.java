package io.metastore.cli.tool.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.cli.tool.Console;
import io.metastore.feed.Base;
import io.metastore.feed.Mark;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgentStatusTest {
    private final StringWriter log = new StringWriter();
    private final AgentStatus status =
            new AgentStatus(
                    new Console(new PrintWriter(log), new PrintWriter(log)),
                    new AgentSettings(
                            Duration.ofSeconds(5), Duration.ofHours(6), Duration.ofDays(7), 1));

    private void stored(long secondsAgo) {
        long time = System.currentTimeMillis() - 1000 * secondsAgo;
        status.stored(
                SegmentHeader.newBuilder()
                        .setBase(Base.newBuilder().setRevision(1))
                        .setLastMark(Mark.newBuilder().setTimeMillis(time))
                        .build());
    }

    @Test
    void it_is_ready_while_a_recent_point_can_be_restored() {
        assertThat(status.isReady()).isFalse();
        stored(26);
        assertThat(status.isReady()).isFalse();
        stored(0);
        assertThat(status.isReady()).isTrue();
    }

    @Test
    void failures_that_take_turns_are_logged_once_each() {
        for (String member : List.of("a", "b", "a", "b")) {
            status.failed("read", new IOException(member));
        }
        assertThat(log.toString().lines()).hasSize(2);
        assertThat(status.metrics()).contains("\nmetastore_backup_failures_total 4\n");
    }
}
