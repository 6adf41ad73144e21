package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.Eventually;
import io.metastore.raft.DirectoryInUseException;
import io.metastore.raft.Peer;
import io.metastore.raft.jraft.TestGroup;
import io.metastore.raft.jraft.TestMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {
    @TempDir Path directory;

    @Test
    void a_directory_has_one_member_at_a_time() {
        try (DirectoryLock first = DirectoryLock.acquire(directory)) {
            assertThat(first).isNotNull();
            assertThatThrownBy(() -> DirectoryLock.acquire(directory))
                    .isInstanceOf(DirectoryInUseException.class)
                    .hasMessageContaining(directory.toString());
        }
        DirectoryLock.acquire(directory).close();
    }

    @Test
    void tools_cannot_read_the_directory_of_a_running_member() {
        try (DirectoryLock member = DirectoryLock.acquire(directory)) {
            assertThat(member).isNotNull();
            assertThatThrownBy(() -> DirectoryLock.share(directory))
                    .isInstanceOf(DirectoryInUseException.class);
        }
        DirectoryLock.share(directory).close();
    }

    @Test
    void reading_changes_nothing() {
        DirectoryLock.share(directory).close();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_second_member_on_the_same_data_does_not_start_or_disturb_the_first() {
        Peer self = TestGroup.peers(1).get(0);
        Peer other = TestGroup.peers(1).get(0);
        try (TestMember first = member(self).start();
                TestMember second = member(other)) {
            Eventually.until("leader", first::leads);
            assertThatThrownBy(second::start).isInstanceOf(DirectoryInUseException.class);
            first.commit("still there");
            assertThat(first.machine().entries()).containsExactly("still there");
        }
        assertThat(Files.exists(directory.resolve("lock"))).isTrue();
    }

    private TestMember member(Peer self) {
        return new TestMember(TestMember.config(self, List.of(self), directory));
    }
}
