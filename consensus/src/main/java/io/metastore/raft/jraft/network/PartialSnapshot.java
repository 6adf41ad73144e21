package io.metastore.raft.jraft.network;

import com.google.protobuf.ByteString;
import io.metastore.disk.DirectoryTree;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What has arrived of a snapshot. It outlasts a failed attempt and a restart. One thread.
 *
 * <p>The directory is named after the sender and the listing, so that parts of different snapshots
 * never meet. A file is named after its number in the listing and the number of its bytes that are
 * synced. Further bytes may be wrong after a power failure, and are fetched again.
 */
final class PartialSnapshot implements Closeable {
    /** At most this much is fetched again after a kill. */
    static final long UNSYNCED_BYTES_MAX = 8 << 20;

    private static final String PREFIX = "from-";
    private static final Pattern NAME = Pattern.compile("(\\d{1,9})\\.(\\d{1,18})");

    /** Waits until the disk has what was written to a file. */
    @FunctionalInterface
    interface Sync {
        void run(FileChannel file) throws IOException;
    }

    private final Sync sync;
    private final Path directory;
    private final List<SnapshotListing.File> files;
    private final long[] syncedBytes;
    private @Nullable FileChannel open;
    private int openFile;

    /**
     * Removes everything else from the library's temporary directory.
     *
     * @param encoded the listing as it was received
     */
    PartialSnapshot(Path temporary, long senderId, ByteString encoded, SnapshotListing listing)
            throws IOException {
        this(temporary, senderId, encoded, listing, file -> file.force(false));
    }

    PartialSnapshot(
            Path temporary, long senderId, ByteString encoded, SnapshotListing listing, Sync sync)
            throws IOException {
        this.sync = sync;
        UUID digest = UUID.nameUUIDFromBytes(encoded.toByteArray());
        directory = temporary.resolve("%s%x-%s".formatted(PREFIX, senderId, digest));
        files = listing.files();
        syncedBytes = new long[files.size()];
        Files.createDirectories(directory);
        keepOnly(temporary, directory::equals);
        keepOnly(directory, this::adopt);
    }

    /** Removes what a killed process has left in the temporary directory, except such parts. */
    static void tidy(Path temporary) throws IOException {
        if (Files.isDirectory(temporary)) {
            keepOnly(temporary, path -> path.getFileName().toString().startsWith(PREFIX));
        }
    }

    private static void keepOnly(Path parent, Predicate<Path> kept) throws IOException {
        try (var children = Files.list(parent)) {
            for (Path child : children.toList()) {
                if (!kept.test(child)) {
                    DirectoryTree.delete(child);
                }
            }
        }
    }

    private boolean adopt(Path path) {
        Matcher name = NAME.matcher(path.getFileName().toString());
        if (!name.matches()) {
            return false;
        }
        int file = Integer.parseInt(name.group(1));
        long bytes = Long.parseLong(name.group(2));
        if (file >= files.size() || syncedBytes[file] > 0 || path.toFile().length() < bytes) {
            return false;
        }
        syncedBytes[file] = bytes;
        return bytes > 0;
    }

    /** Where a file that has not been appended to continues. */
    long bytes(int file) {
        return syncedBytes[file];
    }

    long bytes() {
        return Arrays.stream(syncedBytes).sum();
    }

    /** Each file needs at least one call, even if there is nothing to append. */
    void append(int file, ByteString data) throws IOException {
        FileChannel channel = open;
        if (channel == null || file != openFile) {
            close();
            channel =
                    FileChannel.open(
                            path(file), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            open = channel.truncate(syncedBytes[file]).position(syncedBytes[file]);
            openFile = file;
        }
        ByteBuffer bytes = data.asReadOnlyByteBuffer();
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        if (channel.position() - syncedBytes[file] >= UNSYNCED_BYTES_MAX) {
            sync(channel);
        }
    }

    private void sync(FileChannel channel) throws IOException {
        if (channel.position() > syncedBytes[openFile]) {
            try {
                sync.run(channel);
            } catch (IOException e) {
                // Another sync would succeed without writing anything.
                open = null;
                channel.close();
                throw e;
            }
            Path before = path(openFile);
            syncedBytes[openFile] = channel.position();
            Files.move(before, path(openFile));
        }
    }

    private Path path(int file) {
        return directory.resolve(file + "." + syncedBytes[file]);
    }

    /** Gives the files their own names in the temporary directory, and syncs it. */
    void complete() throws IOException {
        close();
        for (int file = 0; file < files.size(); file++) {
            Path target = directory.resolveSibling(files.get(file).name());
            Files.createDirectories(target.getParent());
            Files.move(path(file), target);
        }
        Files.delete(directory);
        DirectoryTree.sync(Objects.requireNonNull(directory.getParent()));
    }

    /** Keeps all that has been appended. */
    @Override
    public void close() throws IOException {
        try (FileChannel channel = open) {
            open = null;
            if (channel != null) {
                sync(channel);
            }
        }
    }
}
