package io.metastore.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.quarkus.vertx.http.runtime.QuarkusErrorHandler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.Level;
import org.junit.jupiter.api.Test;

final class LayoutTest {
    private static final Instant TIME = Instant.parse("2026-12-17T15:43:10.123456Z");

    private static ExtLogRecord record(Level level, String logger, String format, Object... with) {
        var record = new ExtLogRecord(level, format, ExtLogRecord.FormatStyle.PRINTF, "x");
        record.setInstant(TIME);
        record.setLoggerName(logger);
        record.setParameters(with);
        record.setSourceClassName("io.metastore.app.LoggedEvents");
        record.setSourceFileName("LoggedEvents.java");
        record.setSourceLineNumber(12);
        return record;
    }

    private static ExtLogRecord event() {
        LogLine line =
                LogLine.warn("m2 \"away\"")
                        .fact("member", "m2")
                        .fact("urls", List.of("a", "b"))
                        .detail("term", 3);
        return record(Level.WARN, "io.metastore.app.LoggedEvents", "%s", line);
    }

    @Test
    void people_read_the_sentence_and_what_it_leaves_out() {
        assertThat(new TextLayout(false).format(event()))
                .isEqualTo("2026-12-17T15:43:10.123Z WARN  m2 \"away\" term=3\n");
    }

    @Test
    void programs_read_etcds_keys_first_and_each_fact_under_its_name() {
        assertThat(new JsonLayout(false).format(event()))
                .isEqualTo(
                        "{\"level\":\"warn\",\"ts\":\"2026-12-17T15:43:10.123456Z\","
                                + "\"caller\":\"app/LoggedEvents.java:12\","
                                + "\"msg\":\"m2 \\\"away\\\"\",\"member\":\"m2\","
                                + "\"urls\":[\"a\",\"b\"],\"term\":3}\n");
    }

    @Test
    void a_warning_of_a_library_is_one_line_unless_debugging_is_on() {
        ExtLogRecord record = record(Level.WARN, "io.vertx.core.Checker", "blocked");
        record.setThrown(new IllegalStateException("why"));

        assertThat(new TextLayout(false).format(record))
                .isEqualTo(
                        "2026-12-17T15:43:10.123Z WARN  Checker: blocked:"
                                + " java.lang.IllegalStateException: why\n");
        assertThat(new TextLayout(true).format(record)).contains("\tat ");
    }

    @Test
    void a_stack_trace_stays_inside_the_json_line() throws JsonProcessingException {
        ExtLogRecord record = record(Level.FATAL, "io.metastore.app.FatalFailure", "stops");
        record.setThrown(new IllegalStateException("why"));

        String line = new JsonLayout(false).format(record);

        assertThat(line).containsOnlyOnce("\n");
        JsonNode json = new ObjectMapper().readTree(line);
        assertThat(json.path("level").asText()).isEqualTo("fatal");
        assertThat(line)
                .as("what makes Bitnami's script delete data")
                .doesNotContain("\"level\":\"fatal\"");
        assertThat(json.path("stacktrace").asText()).contains("\tat ");
    }

    @Test
    void the_levels_keep_libraries_quiet_about_members_that_are_away() {
        String connector = "com.alipay.sofa.jraft.rpc.impl.AbstractClientService";
        Map<String, java.util.logging.Level> info = Levels.of("info");
        Map<String, java.util.logging.Level> debug = Levels.of("debug");

        assertThat(info).containsEntry(connector, java.util.logging.Level.OFF);
        assertThat(info).containsEntry("com.alipay.sofa.jraft", Level.ERROR);
        assertThat(debug).containsEntry(connector, Level.INFO);
        assertThat(debug).containsEntry("io.metastore", Level.DEBUG);
        assertThat(Levels.of("error")).containsEntry("io.metastore", Level.ERROR);
        assertThat(info)
                .containsEntry("io.netty.channel.AbstractChannelHandlerContext", Level.ERROR);
        assertThat(Levels.isError("Fail to add a replicator, peer=x.")).isFalse();
        assertThat(Levels.isError("Node x initLogStorage failed.")).isTrue();
    }

    @Test
    void what_a_decoder_quotes_is_in_no_layout_at_any_level() {
        Throwable query =
                catchThrowable(() -> new QueryStringDecoder("/?password=%zzhunter2").parameters());
        Throwable json = catchThrowable(() -> new ObjectMapper().readTree("hunter2"));
        Throwable version = catchThrowable(() -> HttpVersion.valueOf("hunter2"));
        var own = new IllegalStateException("why");
        own.addSuppressed(json);

        for (Throwable failure : List.of(new CompletionException(query), version, own)) {
            for (Level level : List.of(Level.WARN, Level.ERROR)) {
                ExtLogRecord record = record(level, "io.vertx.ext.web.RoutingContext", "failed");
                record.setThrown(failure);
                for (Layout layout : List.of(new TextLayout(false), new JsonLayout(true))) {
                    assertThat(layout.format(record))
                            .contains(failure.getClass().getName())
                            .doesNotContainIgnoringCase("hunter2");
                }
            }
        }
    }

    @Test
    void the_platform_does_not_quote_the_url_of_a_failed_request() {
        ExtLogRecord record =
                record(
                        Level.ERROR,
                        QuarkusErrorHandler.class.getName(),
                        "HTTP Request to /kv/a?token=hunter2 failed, error id: 1");

        assertThat(new TextLayout(false).format(record))
                .endsWith("QuarkusErrorHandler: an HTTP request failed\n");
    }

    @Test
    void a_name_cannot_begin_a_line_or_control_a_terminal() throws JsonProcessingException {
        String name = "a\nb\u001b\u007f\u009b\u202e\u2066\u2028ü";
        String shown = "a\n  b\\u001b\\u007f\\u009b\\u202e\\u2066\\u2028ü";
        ExtLogRecord record =
                record(
                        Level.ERROR,
                        "io.metastore.A",
                        "%s",
                        LogLine.error(name).detail("user", name));
        record.setThrown(new IllegalStateException(name));

        String text = new TextLayout(false).format(record);
        assertThat(text).contains("ERROR " + shown + " user=" + shown + "\n");
        assertThat(text.lines().skip(1)).allMatch(line -> line.matches("[ \t][ -~ü]*"));

        String json = new JsonLayout(false).format(record);
        assertThat(json).matches("[ -~ü]*\n");
        assertThat(new ObjectMapper().readTree(json).path("user").asText()).isEqualTo(name);
    }
}
