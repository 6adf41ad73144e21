package io.metastore.raft.jraft.storage;

import static io.metastore.raft.jraft.storage.SegmentLogTest.entry;
import static io.metastore.raft.jraft.storage.SegmentLogTest.image;
import static io.metastore.raft.jraft.storage.SegmentLogTest.restore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import io.metastore.disk.DirectoryTree;
import io.metastore.disk.Syncs;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.jraft.network.PeerIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log as the library sees it, also after its move from the library's database. */
final class RaftLogTest implements ConsensusObserver {
    static {
        LibrarySettings.apply();
    }

    @TempDir private Path root;

    private final List<LogEntry> expected = new ArrayList<>();
    private final List<Long> reportedBytes = new ArrayList<>();
    private Path directory;
    private RaftLog log;
    private ConfigurationManager configurations;

    @Override
    public void logWritten(long nanos, long bytes) {
        reportedBytes.add(bytes);
    }

    @BeforeEach
    void write() throws IOException {
        directory = root.resolve("log");
        start();
        Files.write(root.resolve("vote"), new Vote(1, "0.0.0.0:0").encode());
        var configuration = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        configuration.setId(new LogId(1, 1));
        configuration.setPeers(List.of(PeerIds.peerId(1), PeerIds.peerId(2)));
        configuration.setOldPeers(List.of(PeerIds.peerId(1)));
        configuration.setLearners(List.of(PeerIds.peerId(3)));
        assertThat(log.appendEntry(configuration)).isTrue();
        append();
        append();
    }

    @AfterEach
    void stop() {
        log.shutdown();
    }

    private void start() {
        var files = new DataDirectory(root);
        files.open();
        configurations = new ConfigurationManager();
        var options = new LogStorageOptions();
        options.setGroupId("test");
        options.setConfigurationManager(configurations);
        options.setLogEntryCodecFactory(CheckedEntryCodec.INSTANCE);
        log = files.raftLog(this);
        assertThat(log.init(options)).isTrue();
    }

    private void append() {
        LogEntry entry = entry(expected.size() + 2, 1, new byte[1000 + expected.size()]);
        assertThat(log.appendEntry(entry)).isTrue();
        expected.add(entry);
    }

    private void assertWhole() {
        assertThat(log.getFirstLogIndex()).isOne();
        assertThat(LongStream.rangeClosed(2, log.getLastLogIndex()).mapToObj(log::getEntry))
                .containsExactlyElementsOf(expected);
        var last = configurations.getLastConfiguration();
        assertThat(last.getId()).isEqualTo(new LogId(1, 1));
        assertThat(last.getConf().getPeers()).hasSize(2);
        assertThat(last.getConf().getLearners()).containsExactly(PeerIds.peerId(3));
        assertThat(last.getOldConf().getPeers()).containsExactly(PeerIds.peerId(1));
    }

    @Test
    void an_append_syncs_its_segment_also_after_a_start() throws IOException {
        append();
        assertThat(Syncs.in(root, this::append)).containsExactly(directory.resolve("2.segment"));

        stop();
        start();
        assertThat(Syncs.in(root, this::append)).endsWith(directory.resolve("1.segment"));
    }

    private void migrate() throws IOException {
        var move = new LogMove(root);
        if (move.isDue()) {
            move.copy(() -> {});
        }
        move.removeDatabase();
    }

    @Test
    void a_log_in_the_database_moves_whole() throws IOException {
        stop();
        DatabaseLogs.replaceSegments(root);
        var whole = new DirectoryInspection.LogRange(3, 3, 1);
        assertThat(new DirectoryInspection(root).readLog(0, read -> {})).isEqualTo(whole);

        migrate();

        assertThat(image(directory)).containsOnlyKeys("1.segment", "segments");
        assertThat(new DirectoryInspection(root).readLog(0, read -> {})).isEqualTo(whole);
        start();
        assertWhole();
        assertThat(reportedBytes.subList(1, 3)).allMatch(bytes -> bytes > 1000 && bytes < 1050);
    }

    @Test
    void a_crash_at_any_step_of_the_move_loses_nothing() throws IOException {
        stop();
        DatabaseLogs.replaceSegments(root);
        Map<String, byte[]> database = image(directory);
        migrate();
        Map<String, byte[]> moved = image(directory);
        byte[] segment = moved.get("1.segment");

        List<Map<String, byte[]>> crashes = new ArrayList<>();
        Map<String, byte[]> crash = new TreeMap<>(database);
        crash.put("1.segment", Arrays.copyOf(segment, 700));
        crashes.add(new TreeMap<>(crash));
        crash.put("1.segment", segment);
        crash.put("segments.new", moved.get("segments"));
        crashes.add(new TreeMap<>(crash));
        crash.put("segments", crash.remove("segments.new"));
        crashes.add(new TreeMap<>(crash));
        for (String deleted : database.keySet()) {
            crash.remove(deleted);
            crashes.add(new TreeMap<>(crash));
        }

        for (Map<String, byte[]> image : crashes) {
            restore(image, directory);
            expected.subList(2, expected.size()).clear();
            migrate();
            start();
            assertWhole();
            append();
            stop();
            start();
            assertWhole();
            stop();
            assertThat(image(directory).keySet()).allMatch(name -> name.contains("segment"));
        }
    }

    @Test
    void a_move_that_fails_leaves_the_files_as_they_were() throws IOException {
        stop();
        DatabaseLogs.replaceSegments(root);
        Map<String, byte[]> database = image(directory);
        Path obstacle = Files.createDirectory(directory.resolve("segments.new"));

        assertThatThrownBy(this::migrate).isInstanceOf(IOException.class);

        Files.deleteIfExists(obstacle);
        assertThat(image(directory)).containsExactlyInAnyOrderEntriesOf(database);
        migrate();
        start();
        assertWhole();
    }

    @Test
    void a_database_that_a_first_start_has_not_completed_gives_way() throws IOException {
        stop();
        restore(Map.of("CURRENT", new byte[0]), directory);
        Files.write(root.resolve("vote"), Vote.NONE.encode());

        migrate();

        assertThat(image(directory)).containsOnlyKeys("1.segment", "segments");
    }

    @Test
    void an_empty_log_keeps_its_place() {
        assertThat(log.truncatePrefix(10)).isTrue();

        assertThat(log.appendEntry(entry(10, 1, new byte[1]))).isTrue();

        assertThat(log.getFirstLogIndex()).isEqualTo(10);
        assertThat(log.reset(20)).isTrue();
        assertThat(log.getEntry(10).getId().getTerm()).isZero();
        assertThat(log.getFirstLogIndex()).isEqualTo(20);
        assertThat(log.getLastLogIndex()).isZero();
        stop();
        assertThatThrownBy(this::start).hasMessageContaining("entry 1 is missing");
    }

    @Test
    void nothing_is_written_after_a_failure() throws IOException {
        append();
        Path obstacle = Files.createDirectory(directory.resolve("segments.new"));
        assertThat(log.truncateSuffix(3)).isFalse();
        DirectoryTree.delete(obstacle);

        assertThat(log.appendEntry(entry(5, 1, new byte[1]))).isFalse();

        stop();
        start();
        assertWhole();
    }

    @Test
    void damage_or_a_lost_list_stops_the_start_and_says_what_to_do() throws IOException {
        append();
        stop();
        Map<String, byte[]> image = image(directory);
        image.get("2.segment")[600] ^= 1;
        for (String problem : List.of("2.segment", "the log is missing")) {
            restore(image, directory);
            assertThatThrownBy(this::start)
                    .isInstanceOf(CorruptLogException.class)
                    .hasMessageContainingAll(problem, root.toString(), "add the member again");
            assertThat(image(directory)).containsExactlyEntriesOf(image);
            image.remove("segments");
        }
    }

    @Test
    void a_shrink_waits_for_the_truncation_that_covers_its_index() {
        append();
        var shrunk = log.shrinkAtTruncationOf(3);

        log.truncatePrefix(3);
        assertThat(shrunk).isNotDone();
        log.truncatePrefix(4);

        assertThat(shrunk).isCompleted();
    }
}
