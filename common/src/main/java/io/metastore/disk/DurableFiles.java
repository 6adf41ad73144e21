package io.metastore.disk;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Writes and renames files so that they are complete or absent after a power failure, never
 * partial.
 */
public final class DurableFiles {
    private DurableFiles() {}

    /** Replaces a file atomically. Returns when the new content is durable. */
    public static void replace(Path file, byte[] bytes) throws IOException {
        move(writeBeside(file, bytes), file);
    }

    /**
     * The first half of {@link #replace}, which leaves the file as it is. Returns the durable file
     * to {@link #move} over it.
     */
    public static Path writeBeside(Path file, byte[] bytes) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        // Only a channel that was open during a failed write is sure to hear of it.
        try (var channel =
                FileChannel.open(
                        fresh,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            Channels.newOutputStream(channel).write(bytes);
            channel.force(true);
        }
        return fresh;
    }

    /**
     * Renames a durable file or directory atomically and replaces an existing file. Returns when
     * the new name is durable.
     */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.toAbsolutePath().getParent());
    }

    /**
     * Syncs a file, or the names in a directory, to disk. This proves nothing about a file whose
     * sync has failed before, even in another process: Linux reports the failure once, and keeps
     * the lost bytes in its cache. Write such a file again under another name.
     */
    public static void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
