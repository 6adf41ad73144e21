package io.metastore.cli.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.cli.etcdctl.kv.QuotedWords;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Wrong usage has the messages and exit codes of etcdctl 3.7.3, which errors.txt contains. */
class EtcdctlErrorsTest {
    /**
     * One run of etcdctl.
     *
     * @param input the lines of its standard input
     */
    record Recorded(String command, String input, String error, int code) {
        @Override
        public String toString() {
            return command + " " + input.strip();
        }
    }

    static Stream<Recorded> recorded() throws IOException {
        try (InputStream file = EtcdctlErrorsTest.class.getResourceAsStream("errors.txt")) {
            List<Recorded> all = new ArrayList<>();
            for (String text : new String(file.readAllBytes(), UTF_8).split("(?m)^\\$ ", -1)) {
                if (!text.isEmpty()) {
                    all.add(parse(text.lines().toList()));
                }
            }
            return all.stream();
        }
    }

    private static Recorded parse(List<String> lines) {
        var input = new StringBuilder();
        lines.stream()
                .filter(line -> line.startsWith("< "))
                .forEach(line -> input.append(line.substring(2)).append('\n'));
        int last = lines.size() - 1;
        return new Recorded(
                lines.get(0),
                input.toString(),
                lines.get(last - 1),
                Integer.parseInt(lines.get(last).substring(2)));
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void wrong_usage_is_reported_as_by_etcdctl(Recorded recorded) {
        EtcdctlRun etcdctl = new EtcdctlRun("");

        int code = etcdctl.run(recorded.input(), QuotedWords.split(recorded.command()));

        assertThat(etcdctl.err().lines().findFirst()).contains(recorded.error());
        assertThat(code).isEqualTo(recorded.code());
        assertThat(etcdctl.out()).isEmpty();
    }
}
