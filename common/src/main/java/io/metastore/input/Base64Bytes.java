package io.metastore.input;

import com.google.protobuf.ByteString;
import java.util.Base64;

/** Reads base64 in either alphabet, with or without padding. */
public final class Base64Bytes {
    private Base64Bytes() {}

    public static ByteString decode(String name, String text) {
        try {
            return ByteString.copyFrom(
                    Base64.getUrlDecoder().decode(text.replace('+', '-').replace('/', '_')));
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("\"" + name + "\" is not valid base64");
        }
    }
}
