package io.metastore;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

/** The ways in which editors and shells save the same text. */
public enum SavedAs {
    CLEAN,
    MARKED,
    CRLF,
    CR,
    WITHOUT_LAST_LINE_FEED,
    POWERSHELL,
    BIG_ENDIAN,
    UNMARKED_UTF_16;

    /** The bytes of a text that ends with a line feed. */
    public byte[] bytes(String text) {
        return switch (this) {
            case CLEAN -> text.getBytes(UTF_8);
            case MARKED -> ("\uFEFF" + text).getBytes(UTF_8);
            case CRLF -> text.replace("\n", "\r\n").getBytes(UTF_8);
            case CR -> text.replace('\n', '\r').getBytes(UTF_8);
            case WITHOUT_LAST_LINE_FEED -> text.substring(0, text.length() - 1).getBytes(UTF_8);
            case POWERSHELL -> ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_16LE);
            case BIG_ENDIAN -> ("\uFEFF" + text).getBytes(UTF_16BE);
            case UNMARKED_UTF_16 -> text.getBytes(UTF_16LE);
        };
    }
}
