package io.metastore.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jboss.logmanager.ExtFormatter;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.Level;
import org.jspecify.annotations.Nullable;

/** The common part of both layouts. */
abstract class Layout extends ExtFormatter {
    private static final String OWN = "io.metastore.";

    /** Its message has the URL of the request, with the query. */
    private static final String FAILED_REQUESTS =
            "io.quarkus.vertx.http.runtime.QuarkusErrorHandler";

    private volatile boolean debug;

    /**
     * @param debug whether to log all stack traces, including those of warnings from libraries
     */
    Layout(boolean debug) {
        this.debug = debug;
    }

    void setDebug(boolean debug) {
        this.debug = debug;
    }

    /**
     * Creates a formatter for times. Like etcd, it uses UTC, so that the lines of all members are
     * comparable.
     */
    static DateTimeFormatter time(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    /** Returns etcd's name of a level. */
    static String level(java.util.logging.Level level) {
        int value = level.intValue();
        if (value >= Level.FATAL.intValue()) {
            return "fatal";
        }
        if (value >= Level.ERROR.intValue()) {
            return "error";
        }
        if (value >= Level.WARN.intValue()) {
            return "warn";
        }
        return value >= Level.INFO.intValue() ? "info" : "debug";
    }

    /** Returns the {@link LogLine} of a record, or null if it comes from a library. */
    static @Nullable LogLine line(ExtLogRecord record) {
        Object[] parameters = record.getParameters();
        return parameters != null && parameters.length == 1 && parameters[0] instanceof LogLine line
                ? line
                : null;
    }

    static boolean isOwn(ExtLogRecord record) {
        String name = record.getLoggerName();
        return name != null && name.startsWith(OWN);
    }

    /** Whether to log the stack trace of an exception and not only its message. */
    boolean isTraced(ExtLogRecord record) {
        return record.getThrown() != null
                && (debug || record.getLevel().intValue() >= Level.ERROR.intValue());
    }

    /**
     * Returns the message. If the stack trace is omitted, this includes the message of the
     * exception.
     */
    String message(ExtLogRecord record) {
        String message = sentence(record);
        Throwable failure = record.getThrown();
        return failure == null || isTraced(record)
                ? message
                : message + ": " + Redaction.of(failure);
    }

    private String sentence(ExtLogRecord record) {
        if (FAILED_REQUESTS.equals(record.getLoggerName())) {
            return "an HTTP request failed";
        }
        LogLine line = line(record);
        return line == null ? formatMessage(record) : line.message();
    }

    /** Returns the stack trace of a record that has an exception. */
    static String trace(ExtLogRecord record) {
        StringWriter trace = new StringWriter();
        Redaction.of(record.getThrown()).printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }
}
