package io.metastore.simulation.careless;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.backup.BackupReader;
import io.metastore.backup.RestoreOptions;
import io.metastore.datadir.RestoredLineage;
import io.metastore.engine.Snapshot;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.member.Identity;
import io.metastore.raft.Peer;
import io.metastore.raft.jraft.RestoredLog;
import io.metastore.simulation.jvm.SimulatedFiles;
import io.metastore.simulation.raft.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one machine: real files for the log, and objects for the cluster file and a durable
 * engine.
 */
final class Volume implements AutoCloseable {
    /** A snapshot of the disk. Directories have no content. */
    record Copy(
            SortedMap<Path, Optional<ByteString>> files,
            @Nullable Identity owner,
            @Nullable Snapshot state) {}

    /** Each term repeats this text, so it is as long as a real one. */
    private static final String ORIGIN =
            ", from the continuous backup 0123456789abcdef0123456789abcdef";

    final Path directory;
    final SimulatedFiles files;
    @Nullable Identity owner;
    @Nullable Snapshot state;

    Volume(Site site, String name) throws IOException {
        directory = Files.createDirectory(site.directory().resolve(name));
        files = new SimulatedFiles(directory, site.scheduler(), site.lane());
    }

    Copy copy() throws IOException {
        SortedMap<Path, Optional<ByteString>> content = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                content.put(
                        path,
                        Files.isDirectory(path)
                                ? Optional.empty()
                                : Optional.of(
                                        UnsafeByteOperations.unsafeWrap(Files.readAllBytes(path))));
            }
        }
        return new Copy(content, owner, state);
    }

    void putBack(Copy copy) throws IOException {
        erase();
        for (var file : copy.files().entrySet()) {
            if (file.getValue().isEmpty()) {
                Files.createDirectories(file.getKey());
            } else {
                Files.write(file.getKey(), file.getValue().get().toByteArray());
            }
        }
        owner = copy.owner();
        state = copy.state();
    }

    void empty() throws IOException {
        erase();
        Files.createDirectories(directory);
    }

    /** The steps of {@code snapshot restore}, with the memory engine. */
    void restore(Path backup, Identity member) throws IOException {
        erase();
        var engine = new MemoryEngine();
        try (BackupReader reader = BackupReader.open(backup)) {
            reader.load(engine, RestoreOptions.ofRecovery(false));
        }
        var history = RestoredLineage.begin(engine, member, false);
        List<Peer> voters = member.bootstrapMembers().stream().map(Peer::of).toList();
        RestoredLog.create(
                directory, voters, target -> SnapshotFileFormat.writer(engine).begin(target).run());
        RestoredLog.beginLineage(
                directory,
                history.toBuilder().setSource(history.getSource() + ORIGIN).build(),
                RestoredLineage.figures(engine));
        owner = member;
    }

    void deleteLineage() throws IOException {
        Files.deleteIfExists(directory.resolve("history"));
    }

    MemoryEngine openEngine() {
        var engine = new MemoryEngine();
        if (state != null) {
            engine.restore(Disk.source(state));
        }
        return engine;
    }

    private void erase() throws IOException {
        files.erase();
        owner = null;
        state = null;
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
