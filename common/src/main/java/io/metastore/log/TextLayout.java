package io.metastore.log;

import io.metastore.text.ControlCharacters;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jboss.logmanager.ExtLogRecord;

/**
 * Formats lines for people: time, level and message. Lines of libraries also have the name of their
 * class.
 */
final class TextLayout extends Layout {
    private static final DateTimeFormatter TIME = time("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'");

    /** Further lines are indented, so that a name with a line feed cannot pass for a message. */
    private static final Pattern CONTINUATION = Pattern.compile("\n(?![ \t])");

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
        if (isTraced(record)) {
            text.append('\n').append(trace(record).stripTrailing());
        }
        String shown = ControlCharacters.escapedInLines(text.toString());
        return CONTINUATION.matcher(shown).replaceAll("\n  ") + "\n";
    }
}
