package io.metastore.raft.jraft.storage;

import io.metastore.raft.CorruptLogException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Reads the parts of a data directory one by one while no member runs on it, and changes nothing.
 * Makes the same checks as a member that starts.
 */
public final class DirectoryInspection {
    static {
        LibrarySettings.apply();
    }

    private final Path root;
    private final DataDirectory files;

    /**
     * @param root the directory with the log, vote and snapshots of a member
     */
    public DirectoryInspection(Path root) {
        this.root = root;
        this.files = new DataDirectory(root);
    }

    /**
     * A snapshot and its position in the log.
     *
     * @param directory the whole snapshot
     * @param state the part written by the state machine
     */
    public record SnapshotPosition(Path directory, Path state, long index, long term) {}

    /**
     * The entries in the log.
     *
     * @param last index of the last entry, 0 when there is none
     * @param entries number of entries
     * @param lastTerm term of the last entry
     */
    public record LogRange(long last, long entries, long lastTerm) {}

    public Path voteFile() {
        return files.voteFile();
    }

    public Path log() {
        return files.log();
    }

    /**
     * The last term in which this member took part; 0 if its first start has ended before any.
     *
     * @throws CorruptLogException when the vote is missing or damaged
     */
    public long term() {
        if (files.isBlank()) {
            return 0;
        }
        try {
            if (!Files.exists(files.voteFile())) {
                throw new CorruptLogException("it is missing");
            }
            return Vote.decode(Files.readAllBytes(files.voteFile())).term();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + files.voteFile(), e);
        }
    }

    public LineageFile lineageFile() {
        return files.lineageFile();
    }

    /** Whether a member with this term must have a log. */
    public boolean hasLog(long term) {
        return files.hasLog(term);
    }

    /** The directory of the newest snapshot, which is the one a member would load. */
    public Optional<Path> newestSnapshot() {
        try {
            return SnapshotFiles.newest(files.snapshots());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + files.snapshots(), e);
        }
    }

    /**
     * Reads the position of a snapshot in the log.
     *
     * @throws CorruptLogException when its position is damaged
     */
    public SnapshotPosition snapshot(Path directory) {
        try {
            return SnapshotFiles.position(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + directory, e);
        }
    }

    /**
     * Reads the whole log.
     *
     * @param snapshotIndex last index in the newest intact snapshot; the log must continue from
     *     there
     * @param progress called now and then with the number of entries read so far
     * @throws CorruptLogException when anything but an incomplete last record is damaged
     */
    public LogRange readLog(long snapshotIndex, LongConsumer progress) {
        try {
            return new LogInspection(files.log(), snapshotIndex, progress).run();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + files.log(), e);
        }
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
