package io.metastore.rest.json;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;

/** Writes a part of a JSON document. */
@FunctionalInterface
public interface JsonContent {
    /** Writes fields into an open object. */
    JsonContent NOTHING = json -> {};

    void write(JsonGenerator json) throws IOException;

    /** An object with the fields that the argument writes. */
    static JsonContent object(JsonContent fields) {
        return json -> {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        };
    }
}
