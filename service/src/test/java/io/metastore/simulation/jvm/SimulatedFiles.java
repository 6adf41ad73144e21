package io.metastore.simulation.jvm;

import io.metastore.simulation.process.Lane;
import io.metastore.simulation.process.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one machine. A real directory plays the system's cache, and this class knows what has
 * been synced. After a power failure, each directory has the names of its last sync or the present
 * ones, and each sector of a file the bytes of its last sync or the present ones.
 */
public final class SimulatedFiles implements AutoCloseable {
    private static final int SECTOR_BYTES = 512;
    private static final long SYNC_NANOS_MAX = 800_000;

    /** A file or directory under whatever name. */
    private static final class Inode {
        /** Reads it after it was deleted, and keeps the system from using its number again. */
        final FileChannel handle;

        final boolean isDirectory;
        byte[] syncedBytes = {};
        Map<String, Inode> syncedNames = Map.of();

        /** Only for a directory that exists when the power fails. */
        @Nullable Map<String, Inode> names;

        /** What was written at positions since the last sync, which then need not read the rest. */
        int changedFrom = Integer.MAX_VALUE;

        int changedTo;

        Inode(Path path, boolean isDirectory) throws IOException {
            this.handle = FileChannel.open(path);
            this.isDirectory = isDirectory;
        }
    }

    private record Opened(Path path, Inode inode) {}

    private final Path root;
    private final Scheduler scheduler;
    private final Lane lane;
    private final Map<Object, Inode> inodes = new HashMap<>();
    private final Map<FileChannel, Opened> open = new HashMap<>();
    private long hangsUntilNanos;
    private boolean snapshotsHang;
    private long slowNanos;
    private long freeBytes = Long.MAX_VALUE;
    private int operationsToHarm;
    private Runnable harm = () -> {};

    public SimulatedFiles(Path root, Scheduler scheduler, Lane lane) {
        this.root = root;
        this.scheduler = scheduler;
        this.lane = lane;
    }

    /** No sync ends before so much time has passed. */
    public void hang(long nanos) {
        hangsUntilNanos = scheduler.nowNanos() + nanos;
        snapshotsHang = true;
    }

    /** The same, except for snapshots, which then get ahead of the log. */
    public void hangLog(long nanos) {
        hang(nanos);
        snapshotsHang = false;
    }

    /** Each sync takes so much longer. */
    public void slowDown(long nanos) {
        slowNanos = nanos;
    }

    /** Sets the free space that the disk reports. Writes still succeed. */
    public void setFreeBytes(long bytes) {
        freeBytes = bytes;
    }

    long freeBytes() {
        return freeBytes;
    }

    /** Does something before the n-th sync, rename or deletion from now on; with 0, never. */
    public void before(int operation, Runnable action) {
        operationsToHarm = operation;
        harm = action;
    }

    void operation() {
        if (operationsToHarm > 0 && --operationsToHarm == 0) {
            harm.run();
        }
    }

    FileChannel opened(Path path, FileChannel channel) throws IOException {
        open.keySet().removeIf(other -> !other.isOpen());
        open.put(channel, new Opened(path, inode(path)));
        return channel;
    }

    int write(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        int written = channel.write(bytes, position);
        Inode file = open.get(channel).inode();
        file.changedFrom = Math.min(file.changedFrom, (int) position);
        file.changedTo = Math.max(file.changedTo, (int) position + written);
        return written;
    }

    void sync(FileChannel channel) throws IOException {
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
        Opened opened = open.get(channel);
        operation();
        boolean spared = !snapshotsHang && opened.path().toString().contains("/snapshot");
        long hangs = spared ? 0 : Math.max(0, hangsUntilNanos - scheduler.nowNanos());
        SimulatedThread.sleep(hangs + slowNanos + lane.mostlyUpTo(SYNC_NANOS_MAX));
        // Another thread may have deleted a directory meanwhile.
        if (!opened.inode().isDirectory || Files.exists(opened.path())) {
            sync(opened.path(), opened.inode());
        }
    }

    private void sync(Path path, Inode inode) throws IOException {
        if (inode.isDirectory) {
            inode.syncedNames = names(path);
        } else if (inode.changedTo == 0) {
            inode.syncedBytes = bytes(inode);
        } else {
            if (inode.changedTo > inode.syncedBytes.length) {
                inode.syncedBytes = Arrays.copyOf(inode.syncedBytes, inode.changedTo);
            }
            read(inode, inode.syncedBytes, inode.changedFrom, inode.changedTo);
        }
        inode.changedFrom = Integer.MAX_VALUE;
        inode.changedTo = 0;
    }

    public void syncAll() throws IOException {
        for (Path path : all()) {
            sync(path, inode(path));
        }
    }

    private Inode inode(Path path) throws IOException {
        var attributes = Files.readAttributes(path, BasicFileAttributes.class);
        Inode inode = inodes.get(attributes.fileKey());
        if (inode == null) {
            inode = new Inode(path, attributes.isDirectory());
            inodes.put(attributes.fileKey(), inode);
        }
        return inode;
    }

    private Map<String, Inode> names(Path directory) throws IOException {
        Map<String, Inode> names = new TreeMap<>();
        for (String name : directory.toFile().list()) {
            names.put(name, inode(directory.resolve(name)));
        }
        return names;
    }

    private static byte[] bytes(Inode file) throws IOException {
        var bytes = new byte[(int) file.handle.size()];
        read(file, bytes, 0, bytes.length);
        return bytes;
    }

    /** An interrupt would close the handle. */
    private static void read(Inode file, byte[] into, int from, int to) throws IOException {
        boolean interrupted = Thread.interrupted();
        if (file.handle.read(ByteBuffer.wrap(into, from, to - from), from) < to - from) {
            throw new AssertionError("a file is shorter than what was written");
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Children come before their parents. */
    private List<Path> all() throws IOException {
        try (var paths = Files.walk(root)) {
            return paths.sorted(Comparator.reverseOrder()).toList();
        }
    }

    void processEnded(boolean powerLost) {
        operationsToHarm = 0;
        try {
            closeAll(open.keySet());
            open.clear();
            if (powerLost) {
                losePower();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void losePower() throws IOException {
        Inode top = inode(root);
        for (Path path : all()) {
            Inode inode = inode(path);
            inode.names = inode.isDirectory ? names(path) : null;
        }
        deleteAll();
        recover(root, top, lane.random());
        forget();
        syncAll();
    }

    private void recover(Path path, Inode inode, SplittableRandom random) throws IOException {
        if (!inode.isDirectory) {
            Files.write(path, survivors(inode.syncedBytes, bytes(inode), random));
            return;
        }
        Files.createDirectory(path);
        boolean changed = inode.names != null && !inode.names.equals(inode.syncedNames);
        boolean kept = changed && random.nextBoolean();
        if (changed && !kept) {
            scheduler.count("names lost");
        }
        for (var child : (kept ? inode.names : inode.syncedNames).entrySet()) {
            recover(path.resolve(child.getKey()), child.getValue(), random);
        }
    }

    private byte[] survivors(byte[] synced, byte[] present, SplittableRandom random) {
        if (Arrays.equals(synced, present)) {
            return synced;
        }
        scheduler.count("writes torn");
        byte[] left = Arrays.copyOf(synced, random.nextBoolean() ? synced.length : present.length);
        int end = Math.min(left.length, present.length);
        for (int at = 0; at < end; at += SECTOR_BYTES) {
            if (random.nextBoolean()) {
                System.arraycopy(present, at, left, at, Math.min(SECTOR_BYTES, end - at));
            }
        }
        return left;
    }

    private void deleteAll() throws IOException {
        for (Path path : all()) {
            Files.delete(path);
        }
    }

    private void forget() throws IOException {
        List<FileChannel> handles = new ArrayList<>();
        inodes.values().forEach(inode -> handles.add(inode.handle));
        closeAll(handles);
        inodes.clear();
    }

    private static void closeAll(Iterable<FileChannel> channels) throws IOException {
        for (FileChannel channel : channels) {
            channel.close();
        }
    }

    /** Leaves an empty directory, like a new disk. */
    public void erase() throws IOException {
        close();
        Files.createDirectory(root);
    }

    /** Deletes the directory. */
    @Override
    public void close() throws IOException {
        closeAll(open.keySet());
        forget();
        deleteAll();
    }
}
