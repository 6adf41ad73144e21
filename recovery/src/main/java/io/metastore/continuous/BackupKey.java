package io.metastore.continuous;

import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import io.metastore.text.TextInput;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Collectors;

/** The key that encrypts and authenticates the files of a location. Any thread. */
public final class BackupKey {
    private static final int KEY_BYTES = 32;
    private static final int FILE_BYTES_MAX = 4096;
    private static final int BLOCK_BYTES = 64 * 1024;

    private final StreamingAead cipher;

    private BackupKey(byte[] key) {
        try {
            cipher = new AesGcmHkdfStreaming(key, "HmacSha256", KEY_BYTES, BLOCK_BYTES, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES and HMAC", e);
        }
    }

    /**
     * Reads 32 bytes in base64 or hexadecimal. White space and lines that begin with # are ignored.
     * A password is rejected, because it could be guessed.
     */
    public static BackupKey read(Path file) throws IOException {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text =
                    TextInput.lenient(in.readNBytes(FILE_BYTES_MAX))
                            .lines()
                            .map(line -> line.replaceAll("[\\h\\v\\uFEFF]", ""))
                            .filter(line -> !line.startsWith("#"))
                            .collect(Collectors.joining());
        }
        if (text.matches("\\p{XDigit}{64}")) {
            return new BackupKey(HexFormat.of().parseHex(text));
        }
        if (text.matches("[A-Za-z0-9+/]{43}=?")) {
            return new BackupKey(Base64.getDecoder().decode(text));
        }
        if (text.indexOf(0) >= 0) {
            throw new LocationException(
                    "%s is no key file: %s. If it is the key of a backup, do not make a new one: the key stays the same in the output of: iconv -f UTF-16LE -t UTF-8 FILE (or -f UTF-16BE)"
                            .formatted(file, TextInput.HAS_NUL));
        }
        throw new LocationException(
                file
                        + " is no key file: expected 32 random bytes in base64 or hexadecimal, as"
                        + " from: openssl rand -base64 32");
    }

    /**
     * Closing the result completes the file, and leaves {@code out} open.
     *
     * @param context must be the same for reading
     */
    OutputStream encrypting(OutputStream out, String context) throws IOException {
        var open =
                new BufferedOutputStream(out) {
                    @Override
                    public void close() throws IOException {
                        flush();
                    }
                };
        try {
            return cipher.newEncryptingStream(open, context.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Reading fails if the key or the context is wrong, or the file was changed. */
    InputStream decrypting(InputStream in, String context) throws IOException {
        try {
            return cipher.newDecryptingStream(in, context.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }
}
