package io.metastore.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes the selected fields of a value. Paths can overlap, so they may be far larger than it. */
final class ShownFields extends OutputStream {
    static final int BYTES_MAX = 8 << 20;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    private ShownFields() {}

    /** Null if the text would be too large. Half a surrogate pair is escaped. */
    static @Nullable String text(JsonNode fields) {
        var out = new ShownFields();
        try {
            JSON.writeValue(out, fields);
        } catch (IOException tooLarge) {
            return null;
        }
        return out.written.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length > BYTES_MAX - written.size()) {
            throw new IOException("too large");
        }
        written.write(bytes, offset, length);
    }
}
