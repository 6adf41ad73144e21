package io.metastore.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.SavedAs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class UserTextTest {
    /** In UTF-16, U+0A0D consists of the bytes of a line end. Parts end within characters. */
    private static final List<String> LINES =
            List.of("a\tü ", "", "\u0A0D\uFEFF", "😀€".repeat(9000), "x".repeat(8191), "end");

    private static UserText text(byte[] bytes) {
        return new UserText(new ByteArrayInputStream(bytes));
    }

    @ParameterizedTest
    @EnumSource
    void every_form_has_the_same_lines(SavedAs form) throws IOException {
        byte[] saved = form.bytes(String.join("\n", LINES) + "\n");
        var characters = new StringWriter();

        text(saved).transferTo(characters);

        assertThat(text(saved).lines()).isEqualTo(LINES);
        assertThat(characters.toString().lines()).isEqualTo(LINES);
    }

    @ParameterizedTest
    @CsvSource({
        "610a5afc72, line 2 is not UTF-8",
        "610ac3, line 2 is not UTF-8",
        "fffe61000a0062, line 2 is not UTF-16",
        "0000000000000000, line 1 has only zero bytes",
        "00000000000000, line 1 has only zero bytes",
        "613a20310a00000000, line 2 has only zero bytes",
        "000000610000000a, line 1 is not UTF-16",
        "feffd83d000a, line 1 is not UTF-16",
        "fffe000061000000, line 1 is not UTF-16"
    })
    void another_encoding_is_rejected_with_its_line(String bytes, String message) {
        assertThatThrownBy(() -> text(HexFormat.of().parseHex(bytes)).lines())
                .hasMessageStartingWith(message);
    }

    @Test
    void nothing_is_read_after_an_empty_first_line() throws IOException {
        var in = new ByteArrayInputStream("\nnext".getBytes(UTF_8));

        assertThat(new UserText(in).readLine()).isEmpty();
        assertThat(in.available()).isEqualTo(4);
    }

    @Test
    void the_bytes_after_a_line_stay_as_they_are() throws IOException {
        UserText text = text(HexFormat.of().parseHex("610d0afffe0d0a"));

        assertThat(text.readLine()).isEqualTo("a");
        assertThat(text.rest()).asHexString().isEqualTo("FFFE0D0A");
    }
}
