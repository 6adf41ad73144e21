package io.metastore.log;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * A line of the log: a sentence for people, and named values for programs.
 *
 * @param details values that the sentence does not contain. Both layouts show them
 * @param facts values that the sentence contains. Only the JSON layout shows them
 */
public record LogLine(
        Logger.Level level,
        String message,
        Map<String, Object> details,
        Map<String, Object> facts) {
    /** The fact that names the kind of an event. */
    public static final String EVENT = "event";

    public LogLine {
        details = Collections.unmodifiableMap(new LinkedHashMap<>(details));
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
    }

    public static LogLine info(String message) {
        return new LogLine(Logger.Level.INFO, message, Map.of(), Map.of());
    }

    public static LogLine warn(String message) {
        return new LogLine(Logger.Level.WARN, message, Map.of(), Map.of());
    }

    public static LogLine error(String message) {
        return new LogLine(Logger.Level.ERROR, message, Map.of(), Map.of());
    }

    /** Adds a value that the sentence does not contain. */
    public LogLine detail(String name, Object value) {
        return new LogLine(level, message, with(details, name, value), facts);
    }

    /** Adds a value that the sentence contains. */
    public LogLine fact(String name, Object value) {
        return new LogLine(level, message, details, with(facts, name, value));
    }

    /**
     * Marks the line as an event of the cluster's timeline. Every user who has signed in can read
     * such a line, so it must name no key, client or file.
     */
    public LogLine event(String kind) {
        return fact(EVENT, kind);
    }

    /** Adds the name and the id of the member that the sentence is about. */
    public LogLine member(String name, long id) {
        return fact("member", name).fact("member-id", Long.toHexString(id));
    }

    private static Map<String, Object> with(Map<String, Object> map, String name, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(map);
        more.put(name, value);
        return more;
    }

    /** Logs the line with the calling class as its source. */
    public void to(Logger logger) {
        logger.logf(LogLine.class.getName(), level, null, "%s", new Object[] {this});
    }

    /** The line in the text layout. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(message);
        details.forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
        return text.toString();
    }
}
