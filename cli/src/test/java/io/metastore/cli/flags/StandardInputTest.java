package io.metastore.cli.flags;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StandardInputTest {
    /** A person has not typed the rest yet, and a script has a value there. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n",
                "y\n",
                "y\r\n",
                "ab\n",
                "ab\r\n",
                "grün\r\n",
                "\uFEFF\n",
                "a\n\nb\r\n"
            })
    void nothing_is_taken_beyond_the_line_that_is_asked_for(String lines) throws IOException {
        var in =
                new StandardInput(
                        new ByteArrayInputStream((lines + "\uFEFF\0\r\n").getBytes(UTF_8)));

        for (String line : lines.replace("\uFEFF", "").lines().toList()) {
            assertThat(in.readLine()).isEqualTo(line);
        }

        assertThat(in.readAll()).asHexString().isEqualTo("EFBBBF000D0A");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_value_whose_beginning_is_in_doubt_is_refused(Charset encoding) throws IOException {
        var in =
                new StandardInput(
                        new ByteArrayInputStream("\uFEFFsecret\rone\ntwo".getBytes(encoding)));

        assertThat(in.readLine()).isEqualTo("secret");
        assertThatThrownBy(in::readAll).hasMessageContaining("must be UTF-8");
    }

    @Test
    void no_buffer_ends_within_a_line_end() throws IOException {
        for (int length = 1000; length < 10_000; length++) {
            var in =
                    new StandardInput(
                            new ByteArrayInputStream(
                                    ("a".repeat(length) + "\r\nb").getBytes(UTF_8)));

            assertThat(in.readLine()).hasSize(length);
            assertThat(in.readAll()).containsExactly('b');
        }
    }
}
