package io.metastore.raft.jraft.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Treats the segments in a directory as Linux does. The real files are its cache. A sync writes the
 * pages that have changed since the sync before, and takes them for clean even if it fails.
 */
final class PageCache implements SegmentLog.Sync {
    private static final int PAGE_BYTES = 4096;

    private static final class Inode {
        byte[] clean = {};
        byte[] disk = {};
    }

    private final Path directory;
    private final Path links;
    private final Map<Object, Inode> inodes = new HashMap<>();
    private boolean failing;

    /**
     * @param links an empty directory for links, which keep the numbers of files from being reused
     */
    PageCache(Path directory, Path links) {
        this.directory = directory;
        this.links = links;
    }

    void failNextSync() {
        failing = true;
    }

    @Override
    public void run(FileChannel unused) throws IOException {
        for (Map.Entry<String, byte[]> file : SegmentLogTest.image(directory).entrySet()) {
            Inode inode = inode(file.getKey());
            byte[] cached = file.getValue();
            byte[] clean = Arrays.copyOf(inode.clean, cached.length);
            inode.disk = Arrays.copyOf(inode.disk, cached.length);
            for (int at = 0; at < cached.length && !failing; at += PAGE_BYTES) {
                int end = Math.min(cached.length, at + PAGE_BYTES);
                if (!Arrays.equals(cached, at, end, clean, at, end)) {
                    System.arraycopy(cached, at, inode.disk, at, end - at);
                }
            }
            inode.clean = cached;
        }
        if (failing) {
            failing = false;
            throw new IOException("Input/output error");
        }
    }

    /** The files as they would be after a reboot. */
    Map<String, byte[]> disk() throws IOException {
        Map<String, byte[]> image = SegmentLogTest.image(directory);
        for (Map.Entry<String, byte[]> file : image.entrySet()) {
            if (file.getKey().contains(Segment.SUFFIX)) {
                file.setValue(inode(file.getKey()).disk);
            }
        }
        return image;
    }

    private Inode inode(String name) throws IOException {
        Path file = directory.resolve(name);
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        if (!inodes.containsKey(key)) {
            Files.createLink(links.resolve(Integer.toString(inodes.size())), file);
            inodes.put(key, new Inode());
        }
        return inodes.get(key);
    }
}
