package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeadingFlagsTest {
    private static String moved(String arguments) {
        return String.join(" ", LeadingFlags.moved(List.of(arguments.split(" ", -1))));
    }

    @ParameterizedTest
    @CsvSource({
        "--user alice put a b, put a b --user alice",
        "--user=alice -w json get a, get a --user=alice -w json",
        "-wjson get a, get a -wjson",
        "--hex --endpoints a:1 endpoint status, endpoint status --hex --endpoints a:1",
        "member --endpoints a:1 list -w table, member list -w table --endpoints a:1",
        "--hex check --user=bob consistency, check consistency --hex --user=bob",
    })
    void they_can_come_before_a_command(String written, String expected) {
        assertThat(moved(written)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--name m1 --data-dir /d",
                "-wal-dir /d --name m1",
                "--max-request-bytes 100",
                "--max-request-bytes 100 --name m1",
                "--debug --name get",
                "get a --rev 7",
                "--help",
            })
    void the_arguments_of_a_member_and_of_a_plain_command_stay(String arguments) {
        assertThat(moved(arguments)).isEqualTo(arguments);
    }
}
