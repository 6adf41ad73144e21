package io.metastore.rest.json;

import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;

/** How keys and values appear in JSON. */
public enum BytesFormat {
    /** As text; bytes that are not valid UTF-8 as base64, in a field with the suffix 64. */
    TEXT,

    /** Always as base64, in a field with the suffix 64. */
    BASE64;

    /** As clients name them; the first is the default. */
    public static final List<String> NAMES = List.of("text", "base64");

    public static BytesFormat named(String name) {
        return name.equals("base64") ? BASE64 : TEXT;
    }

    /** Writes {@code name} or {@code name64}, never both. */
    public void write(JsonGenerator json, String name, ByteString bytes) throws IOException {
        byte[] content = bytes.toByteArray();
        if (this == TEXT && bytes.isValidUtf8()) {
            json.writeFieldName(name);
            json.writeUTF8String(content, 0, content.length);
        } else {
            json.writeFieldName(name + "64");
            json.writeBinary(Base64Variants.MIME_NO_LINEFEEDS, content, 0, content.length);
        }
    }
}
