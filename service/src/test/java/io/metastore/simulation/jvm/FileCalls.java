package io.metastore.simulation.jvm;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of rewritten classes. They are real ones, but {@link SimulatedFiles} does the syncs,
 * and nothing depends on the order of a directory or on the real free space.
 */
public final class FileCalls {
    private static final long FREE_BYTES = 1L << 40;

    private FileCalls() {}

    private static SimulatedFiles files() {
        return Jvm.current().machine.files();
    }

    @Replaces("java/nio/channels/FileChannel.open")
    public static FileChannel open(Path path, OpenOption... options) throws IOException {
        return open(path, Set.of(options), new FileAttribute<?>[0]);
    }

    @Replaces("java/nio/channels/FileChannel.open")
    public static FileChannel open(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return files().opened(path, FileChannel.open(path, options, attributes));
    }

    @Replaces("java/nio/channels/FileChannel.write")
    public static int write(FileChannel channel, ByteBuffer bytes, long position)
            throws IOException {
        return files().write(channel, bytes, position);
    }

    @Replaces("java/nio/channels/FileChannel.force")
    public static void force(FileChannel channel, boolean unused) throws IOException {
        files().sync(channel);
    }

    @Replaces("java/nio/file/Files.move")
    public static Path move(Path from, Path to, CopyOption... options) throws IOException {
        files().operation();
        return Files.move(from, to, options);
    }

    @Replaces("java/nio/file/Files.delete")
    public static void delete(Path path) throws IOException {
        files().operation();
        Files.delete(path);
    }

    @Replaces("java/nio/file/Files.list")
    @SuppressWarnings("StreamResourceLeak") // the caller closes it
    public static Stream<Path> list(Path directory) throws IOException {
        return Files.list(directory).sorted();
    }

    @Replaces("java/nio/file/Files.walk")
    @SuppressWarnings("StreamResourceLeak") // the caller closes it
    public static Stream<Path> walk(Path directory, FileVisitOption... options) throws IOException {
        return Files.walk(directory, options).sorted();
    }

    @Replaces("java/nio/file/Files.newDirectoryStream")
    public static DirectoryStream<Path> entries(
            Path directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
        List<Path> sorted = new ArrayList<>();
        try (var entries = Files.newDirectoryStream(directory, filter)) {
            entries.forEach(sorted::add);
        }
        sorted.sort(null);
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return sorted.iterator();
            }

            @Override
            public void close() {
                // The directory is closed already.
            }
        };
    }

    @Replaces("java/io/File.getUsableSpace")
    public static long usableSpace(File unused) {
        return FREE_BYTES;
    }

    @Replaces("java/nio/file/FileStore.getUsableSpace")
    public static long usableSpace(FileStore unused) {
        Jvm jvm = Jvm.current();
        return jvm == null ? FREE_BYTES : Math.min(FREE_BYTES, jvm.machine.files().freeBytes());
    }
}
