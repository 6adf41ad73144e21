package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.raft.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The library removes a snapshot when it has a newer one. A kill may leave part of it behind. */
@Tag("slow")
class OlderSnapshotTest {
    private static final int ENTRIES = 30;

    @TempDir Path directory;

    @Test
    void a_snapshot_that_is_due_while_one_is_written_follows_it() {
        Peer self = TestGroup.peers(1).get(0);
        try (TestMember member =
                new TestMember(TestMember.config(self, List.of(self), directory)).start()) {
            Eventually.until("leader", member::leads);
            var written = new CompletableFuture<Void>();
            member.machine().mayWrite = written;
            member.commit("first");
            member.consensus().snapshot();
            member.commit("second");
            Path second =
                    directory.resolve(
                            "snapshot/snapshot_" + member.consensus().status().appliedIndex());

            member.consensus().snapshot();
            written.complete(null);

            Eventually.until("the second snapshot", () -> Files.exists(second));
        }
    }

    @Test
    void a_member_starts_despite_the_remains_of_an_older_snapshot() throws IOException {
        Peer self = TestGroup.peers(1).get(0);
        List<String> entries = IntStream.range(0, ENTRIES).mapToObj(i -> "entry-" + i).toList();
        try (TestMember member =
                new TestMember(TestMember.config(self, List.of(self), directory)).start()) {
            Eventually.until("leader", member::leads);
            entries.forEach(member::commit);
            member.takeSnapshot();
            member.close();
            // It has fewer digits, so it would be the newest if names were compared as text.
            Path older = directory.resolve("snapshot/snapshot_9");
            Files.createDirectories(older.resolve("state"));

            member.restart();

            Eventually.until("leader", member::leads);
            assertThat(member.machine().entries()).containsExactlyElementsOf(entries);
            assertThat(older).doesNotExist();
        }
    }
}
