package io.metastore.disk;

import java.io.IOException;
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
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.write(fresh, bytes);
        sync(fresh);
        move(fresh, file);
    }

    /**
     * Renames a durable file or directory atomically and replaces an existing file. Returns when
     * the new name is durable.
     */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.toAbsolutePath().getParent());
    }

    /** Syncs a file, or the names in a directory, to disk. */
    public static void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
