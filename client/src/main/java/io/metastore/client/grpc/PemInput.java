package io.metastore.client.grpc;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Gives a PEM file to parsers that know neither UTF-16 nor byte order marks. */
final class PemInput {
    private PemInput() {}

    /** The stream need not be closed. */
    static InputStream of(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        String bytes = new String(content, StandardCharsets.ISO_8859_1);
        // The sections are ASCII, to which UTF-16 adds only zeros. A file in DER stays as it is.
        String text = bytes.replaceAll("\\x00|\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF", "");
        return new ByteArrayInputStream(
                text.contains("-----BEGIN ")
                        ? text.getBytes(StandardCharsets.ISO_8859_1)
                        : content);
    }
}
