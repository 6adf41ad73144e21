package io.metastore.cli.tool.snapshot;

import io.metastore.backup.BackupReader;
import io.metastore.cli.tool.Progress;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.disk.SnapshotTarget;
import io.metastore.s3.ObjectLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The location of a snapshot: a file or an object in S3. Used by one thread. */
public sealed interface SnapshotPlace extends AutoCloseable permits FilePlace, ObjectPlace {
    /**
     * Parses a location.
     *
     * @param text a file name or {@code s3://bucket/key}
     */
    static SnapshotPlace of(String text, LocationOptions options) {
        if (!ObjectLocation.isMeant(text)) {
            return new FilePlace(Path.of(text));
        }
        try {
            return new ObjectPlace(ObjectLocation.parse(text), options.openS3());
        } catch (IllegalArgumentException e) {
            throw new ToolUsageException(text + ": " + e.getMessage());
        }
    }

    /**
     * Whether the location contains something that must not be overwritten.
     *
     * @param force whether existing snapshots may be overwritten
     */
    boolean isTaken(boolean force);

    /**
     * Starts to write a snapshot.
     *
     * @param bytesExpected approximate size
     */
    SnapshotTarget write(long bytesExpected) throws IOException;

    /**
     * Names both sizes if a snapshot exceeds the free space. It may still fit, with compression or
     * in root's reserve.
     */
    default Optional<String> shortage(long bytes) {
        return Optional.empty();
    }

    /**
     * Opens an existing snapshot.
     *
     * @param room directory for downloads and decrypted copies, created if needed; the caller
     *     deletes it
     */
    BackupReader open(Path room, LocationOptions options, Progress progress) throws IOException;

    /** Explains an error, with the location as the user has given it. */
    String named(String message);

    @Override
    void close();
}
