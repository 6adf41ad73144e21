package io.metastore.cli.tool.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.backup.RestoreOptions;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.Dialect;
import io.metastore.cli.flags.Terminal;
import io.metastore.datadir.NewMember;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StartAdviceTest {
    private static final RestoreOptions WITH_HISTORY = new RestoreOptions(false, 0);

    private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();
    private final RestoreRoom room =
            new RestoreRoom(
                    Terminal.ofProcess(Map.of()).as(Dialect.TOOL).writingTo(warnings, warnings),
                    1000);

    private String advice(String scheme) {
        var flags =
                Arguments.parseForTool(
                        List.of("--storage=rocksdb"), RestoreCommands.ofSnapshot().flags());
        var member = new NewMember("m1", Map.of("m1", List.of(scheme + "://127.0.0.1:1")), "prod");
        return new StartAdvice(flags, member, Path.of("data"), null, room).text(Optional.empty());
    }

    @Test
    void data_that_fits_leaves_the_quota_alone() {
        room.checkQuota(999, WITH_HISTORY);

        assertThat(advice("http")).doesNotContain("--quota-backend-bytes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void the_quota_has_room_for_what_the_replay_has_added_to_the_base(String scheme) {
        room.checkQuota(2000, WITH_HISTORY);
        room.checkQuota(15_000, WITH_HISTORY);

        assertThat(advice(scheme)).contains("--storage rocksdb --quota-backend-bytes 16000 ");
        assertThat(warnings.toString(UTF_8)).contains("--quota-backend-bytes 16000 ");
    }
}
