package io.metastore.log;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.metastore.text.ControlCharacters;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import org.jboss.logmanager.ExtLogRecord;

/** Formats each line as a JSON object, with the keys and level names of etcd. */
final class JsonLayout extends Layout {
    private static final DateTimeFormatter TIME = time("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'");

    JsonLayout(boolean debug) {
        super(debug);
    }

    @Override
    public boolean isCallerCalculationRequired() {
        return true;
    }

    @Override
    public String format(ExtLogRecord record) {
        StringBuilder json = new StringBuilder("{");
        String level = level(record.getLevel());
        // Bitnami's start script deletes the data directory if it finds "level":"fatal" as text,
        // even for a port in use. With a space, the line is the same to readers of JSON.
        json.append(level.equals("fatal") ? "\"level\": " : "\"level\":");
        string(json, level);
        field(json, "ts", TIME.format(record.getInstant()));
        if (!isOwn(record) && record.getLoggerName() != null) {
            field(json, "logger", record.getLoggerName());
        }
        field(json, "caller", caller(record));
        field(json, "msg", message(record));
        LogLine line = line(record);
        if (line != null) {
            fields(json, line.facts());
            fields(json, line.details());
        }
        if (isTraced(record)) {
            field(json, "error", Redaction.of(record.getThrown()).toString());
            field(json, "stacktrace", trace(record));
        }
        return ControlCharacters.escaped(json.append('}').toString()) + "\n";
    }

    /** Returns the caller as in {@code node/Node.java:12}. */
    private static String caller(ExtLogRecord record) {
        String file = record.getSourceFileName();
        if (file == null) {
            return String.valueOf(record.getLoggerName());
        }
        String name = String.valueOf(record.getSourceClassName());
        int end = Math.max(0, name.lastIndexOf('.'));
        String folder = name.substring(name.lastIndexOf('.', end - 1) + 1, end);
        return folder + "/" + file + ":" + record.getSourceLineNumber();
    }

    private static void fields(StringBuilder json, Map<String, Object> fields) {
        fields.forEach((name, value) -> field(json, name, value));
    }

    private static void field(StringBuilder json, String name, Object value) {
        if (json.length() > 1) {
            json.append(',');
        }
        string(json, name);
        json.append(':');
        value(json, value);
    }

    private static void value(StringBuilder json, Object value) {
        if (value instanceof Number || value instanceof Boolean) {
            json.append(value);
        } else if (value instanceof Collection<?> values) {
            json.append('[');
            for (Iterator<?> each = values.iterator(); each.hasNext(); ) {
                value(json, each.next());
                json.append(each.hasNext() ? "," : "");
            }
            json.append(']');
        } else {
            string(json, String.valueOf(value));
        }
    }

    private static void string(StringBuilder json, String text) {
        json.append('"');
        JsonStringEncoder.getInstance().quoteAsString(text, json);
        json.append('"');
    }
}
