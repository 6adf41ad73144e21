package io.metastore.node.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/** Finds the disks that hold directories. */
public final class DataDisks {
    private DataDisks() {}

    /**
     * The free space for directories, which need not exist yet. If they are on different disks, the
     * fullest disk counts.
     *
     * @param reserveBytes the reserve; 0 for none, empty for the default
     */
    public static DiskSpace spaceFor(Collection<Path> directories, OptionalLong reserveBytes) {
        return fullest(directories.stream().map(DataDisks::disk).distinct().toList(), reserveBytes);
    }

    /** Whether two directories are on the same disk, so that links between them are possible. */
    public static boolean areTogether(Path one, Path other) {
        return disk(one).equals(disk(other));
    }

    static DiskSpace fullest(List<FileStore> disks, OptionalLong reserveBytes) {
        long smallestBytes = disks.stream().mapToLong(DataDisks::totalBytes).min().orElseThrow();
        return new DiskSpace(
                () -> disks.stream().mapToLong(DataDisks::usableBytes).min().orElseThrow(),
                smallestBytes,
                reserveBytes);
    }

    private static FileStore disk(Path directory) {
        Path existing = directory.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        try {
            return Files.getFileStore(existing);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long usableBytes(FileStore disk) {
        try {
            return disk.getUsableSpace();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long totalBytes(FileStore disk) {
        try {
            return disk.getTotalSpace();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
