package io.metastore.cli.etcdctl.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineDiffTest {
    /** Each letter is a line. */
    @ParameterizedTest
    @CsvSource({
        "'', a, +a",
        "a, '', -a",
        "abc, abc, ''",
        "abc, axc, -b +x",
        "abcde, abXde, -c +X",
        "abcde, bcdXe, -a +X",
        "aa, aaa, +a",
        "xabcy, cabxy, -x +c -c +x",
    })
    void only_the_lines_that_differ_are_shown(String before, String after, String expected) {
        assertThat(LineDiff.of(lines(before), lines(after))).containsExactly(split(expected));
    }

    private static String lines(String letters) {
        return String.join("\n", letters.split("", -1)).strip();
    }

    private static String[] split(String expected) {
        return expected.isEmpty() ? new String[0] : expected.split(" ", -1);
    }

    @Test
    void changes_at_both_ends_of_a_long_text_are_found() {
        String middle = "a\n".repeat(100_000);

        assertThat(LineDiff.of("b\n" + middle + "c", middle + "d"))
                .containsExactly("-b", "-c", "+d");
    }

    @Test
    void a_very_long_insertion_is_shown_without_the_lines_around_it() {
        assertThat(LineDiff.of("a\nc", "a\n" + "b\n".repeat(5000) + "c"))
                .hasSize(5000)
                .containsOnly("+b");
    }

    /** Comparing each line with each other one would take more than the whole heap. */
    @Test
    void texts_with_very_many_lines_are_not_compared_line_by_line() {
        String before = String.join("\n", Collections.nCopies(100_000, "a"));
        String after = "b\n" + String.join("\n", Collections.nCopies(100_000, "c"));

        assertThat(LineDiff.of(before, after)).hasSize(200_001).startsWith("-a").endsWith("+c");
    }
}
