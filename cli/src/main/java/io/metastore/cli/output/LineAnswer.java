package io.metastore.cli.output;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One line of a list. Long lists appear while they are read, so in JSON each line is an object.
 *
 * @param before what is in front of the name
 * @param name a key or a part of one
 * @param fields the names are those of the HTTP interface
 */
public record LineAnswer(String before, ByteString name, Map<String, @Nullable Object> fields)
        implements Answer {

    /** The fields of a key without its value. */
    public static Map<String, @Nullable Object> fields(KeyValue key) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("key", key.getKey());
        fields.put("modRevision", key.getModRevision());
        // A deletion has none.
        if (key.getVersion() != 0) {
            fields.put("version", key.getVersion());
        }
        if (key.getLease() != 0) {
            fields.put("lease", Long.toHexString(key.getLease()));
        }
        return fields;
    }

    @Override
    public void simple(Lines lines) {
        lines.key(before, name);
    }

    @Override
    public String json(boolean hex) {
        return GoJson.readableLine(fields);
    }
}
