package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.log.LogLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PriorityFileTest {
    @Test
    void the_file_counts_while_it_has_a_priority_and_each_change_is_logged_once(
            @TempDir Path directory) throws IOException {
        Path path = directory.resolve("priority");
        List<Integer> priorities = new ArrayList<>();
        List<LogLine> lines = new ArrayList<>();
        var file = new PriorityFile(path, 5, priorities::add, lines::add);

        file.tick();
        for (String text : List.of("", "2\n", "2", "-1", "1000001", "99999999999", "high", "0")) {
            Files.writeString(path, text);
            file.tick();
        }

        assertThat(priorities).containsExactly(5, 5, 2, 2, 5, 5, 5, 5, 0);
        assertThat(lines)
                .map(line -> line.level() + " " + line.message().replace(path.toString(), "F"))
                .containsExactly(
                        "WARN the leader priority is 5, because F is missing or no regular file",
                        "INFO the leader priority is 5, because F is empty",
                        "INFO the leader priority is 2, from F",
                        "WARN the leader priority is 5, because F must contain a whole number from 0 to 1000000",
                        "INFO the leader priority is 0, from F");
    }
}
