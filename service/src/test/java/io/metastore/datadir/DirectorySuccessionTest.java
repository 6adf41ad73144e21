package io.metastore.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.command.ClusterBootstrap;
import io.metastore.command.DataOwner;
import io.metastore.command.Succession;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.jraft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class DirectorySuccessionTest {
    private static final String KEPT = "corrupt-20231114T221320Z";
    private static final List<String> OF_LOG =
            List.of("log/1.segment", "snapshot/one", "peers", "vote");
    private static final int STEPS = 7;

    @TempDir Path root;

    @ParameterizedTest
    @ValueSource(strings = {"data/member", "wal", "data", "data/member/wal"})
    void after_a_crash_at_any_step_the_next_start_completes_it(String log) throws IOException {
        for (int step = 1; step <= STEPS; step++) {
            Path data = root.resolve(step + "/data");
            Path wal = root.resolve(step + "/" + log);
            fill(data, wal);
            var left = new AtomicInteger(step);
            var crashing = new DirectorySuccession(data, wal, () -> crashAtZero(left));
            crashing.begin(
                    Succession.newBuilder()
                            .setOwner(owner(2))
                            .setUnixSeconds(1_700_000_000)
                            .build());

            assertThatThrownBy(crashing::finish).hasMessage("crash");

            DataOwner between = new ClusterFile(wal).read().orElseThrow();
            assertThat(between.getRemoved())
                    .as("the old member cannot start")
                    .isEqualTo(step < STEPS);
            assertThat(new DirectorySuccession(data, wal).finish().isPresent())
                    .isEqualTo(step < STEPS);
            assertHandedOver(data, wal);
        }
    }

    @Test
    void the_files_of_the_successor_stay_at_later_starts() throws IOException {
        Path wal = root.resolve("member");
        fill(root, wal);

        assertThat(new DirectorySuccession(root, wal).finish()).isEmpty();

        assertThat(wal.resolve("vote")).exists();
    }

    @Test
    void a_member_that_has_lost_log_and_vote_does_not_start_anew() throws IOException {
        write(root, "peers");

        assertThatThrownBy(new DataDirectory(root)::open)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContainingAll("the log and the vote file are missing", "--auto-repair");
    }

    private static void assertHandedOver(Path data, Path wal) {
        assertThat(new ClusterFile(wal).read()).contains(owner(2));
        assertThat(new ClusterFile(wal.resolve(KEPT)).read())
                .contains(owner(1).toBuilder().setRemoved(true).build());
        for (String name : OF_LOG) {
            assertThat(wal.resolve(name)).doesNotExist();
            assertThat(wal.resolve(KEPT).resolve(name)).hasContent(name);
        }
        assertThat(data.resolve("member/state")).doesNotExist();
        assertThat(data.resolve("member").resolve(KEPT).resolve("state/table")).exists();
    }

    private static void crashAtZero(AtomicInteger left) {
        if (left.decrementAndGet() == 0) {
            throw new IllegalStateException("crash");
        }
    }

    private static void fill(Path data, Path wal) throws IOException {
        new ClusterFile(wal).write(owner(1));
        for (String name : OF_LOG) {
            write(wal, name);
        }
        write(data, "member/state/table");
    }

    private static void write(Path directory, String name) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), name);
    }

    private static DataOwner owner(long id) {
        return DataOwner.newBuilder()
                .setMemberId(id)
                .setCluster(ClusterBootstrap.newBuilder().addMembers(Member.newBuilder().setID(id)))
                .build();
    }
}
