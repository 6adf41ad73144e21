package io.metastore.cli.tool;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.Map;

/** Formats maps, lists, numbers, booleans and strings as one line of JSON. */
public final class JsonText {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonText() {}

    /**
     * Formats a value. The line ends with a line feed.
     *
     * @param value a value of these types
     */
    public static String line(Object value) {
        try {
            return JSON.writeValueAsString(value) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("no JSON form of " + value, e);
        }
    }

    /** The components of a record, so that callers can add more. */
    public static Map<?, ?> fields(Record value) {
        return JSON.convertValue(value, LinkedHashMap.class);
    }
}
