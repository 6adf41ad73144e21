package io.metastore.http.gateway;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A token and its position, for error messages.
 *
 * @param json contains the token
 * @param offset how many bytes are before it
 * @param text the token as it was sent
 */
record JsonPlace(ByteBuffer json, int offset, String text) {
    /** Maximum length of a token in an error message. */
    private static final int TOLD_CHARACTERS_MAX = 200;

    /** Returns the place of the parser's current token. */
    static JsonPlace of(JsonParser parser, ByteBuffer json) throws IOException {
        // Reads the rest of the token, which the parser reads lazily.
        String content = parser.getText();
        String told =
                content.length() > TOLD_CHARACTERS_MAX
                        ? content.substring(0, TOLD_CHARACTERS_MAX) + "..."
                        : content;
        JsonToken token = parser.currentToken();
        boolean quoted = token == JsonToken.VALUE_STRING || token == JsonToken.FIELD_NAME;
        int offset = (int) parser.currentTokenLocation().getByteOffset();
        return new JsonPlace(json, offset, quoted ? '"' + told + '"' : told);
    }

    JsonRefusedException refused(String reason) {
        return new JsonRefusedException(this + ": " + reason);
    }

    /** Line and column, which counts characters. */
    @Override
    public String toString() {
        String before =
                StandardCharsets.UTF_8.decode(json.slice(json.position(), offset)).toString();
        int line = before.lastIndexOf('\n') + 1;
        return "(line %d:%d)"
                .formatted(
                        1 + before.chars().filter(next -> next == '\n').count(),
                        1 + before.codePointCount(line, before.length()));
    }
}
