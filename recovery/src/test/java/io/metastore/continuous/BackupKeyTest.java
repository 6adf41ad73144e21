package io.metastore.continuous;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.SavedAs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The key files with which backups have been written open them for ever. */
final class BackupKeyTest {
    private static final String HEX = "0123456789abcdef".repeat(4);
    private static final String BASE64 =
            Base64.getEncoder().encodeToString(HexFormat.of().parseHex(HEX));

    /** The word "secret", as 0.7.0 has encrypted it with that key. */
    private static final String ENCRYPTED =
            "KDf1JNYcXWPE9oj1PY7z6ImKLEUYNgtnyx8nZXinruoSm5PYR+wax6sr1HGSY8R2K1CVbvfpK/K5LeOiqP8=";

    @TempDir Path directory;

    private BackupKey read(byte[] content) throws IOException {
        return BackupKey.read(Files.write(directory.resolve("backup.key"), content));
    }

    private void assertOpens(byte[] content) throws IOException {
        var encrypted = new ByteArrayInputStream(Base64.getDecoder().decode(ENCRYPTED));

        assertThat(read(content).decrypting(encrypted, "test")).hasContent("secret");
    }

    @ParameterizedTest
    @EnumSource
    void a_key_opens_its_backup_however_it_is_saved(SavedAs form) throws IOException {
        for (String text :
                List.of(
                        HEX,
                        BASE64,
                        BASE64.replace("=", ""),
                        "\uFEFF# joined\n\uFEFF" + BASE64,
                        " # Schlüssel\n\n" + HEX.replaceAll(".{16}", "\t$0\u00A0\n"))) {
            assertOpens(form.bytes(text + "\n"));
        }
    }

    @Test
    void a_comment_can_have_any_bytes() throws IOException {
        assertOpens(("# Schlüssel\0\n" + BASE64).getBytes(ISO_8859_1));
        // Only the start of a file is read, which here ends within a character.
        assertOpens((HEX + "\n# " + "ü".repeat(4000) + "\nmore").getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void unmarked_utf_16_opens_it_after_the_conversion_that_the_error_names(Charset charset)
            throws IOException {
        byte[] content = ("# Schlüssel\r\n" + BASE64 + "\r\n").getBytes(charset);

        assertThatThrownBy(() -> read(content))
                .hasMessageContainingAll("backup.key", "NUL", "iconv", "-f " + charset)
                .hasMessageNotContainingAny("openssl rand", BASE64);
        assertOpens(new String(content, charset).getBytes(UTF_8));
    }
}
