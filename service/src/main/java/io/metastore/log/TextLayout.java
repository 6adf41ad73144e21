package io.metastore.log;

import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jboss.logmanager.ExtLogRecord;

/**
 * Formats lines for people: time, level and message. Lines of libraries also have the name of their
 * class.
 */
final class TextLayout extends Layout {
    private static final DateTimeFormatter TIME = time("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'");

    TextLayout(boolean debug) {
        super(debug);
    }

    @Override
    public String format(ExtLogRecord record) {
        StringBuilder text = new StringBuilder(TIME.format(record.getInstant()));
        text.append("%-6s".formatted(" " + level(record.getLevel()).toUpperCase(Locale.ROOT)));
        text.append(' ');
        if (!isOwn(record) && record.getLoggerName() != null) {
            String name = record.getLoggerName();
            text.append(name.substring(name.lastIndexOf('.') + 1)).append(": ");
        }
        text.append(message(record));
        LogLine line = line(record);
        if (line != null) {
            line.details().forEach((key, value) -> text.append(" " + key + "=" + value));
        }
        text.append('\n');
        if (isTraced(record)) {
            text.append(trace(record));
        }
        return text.toString();
    }
}
