package io.metastore.raft.jraft.storage;

import io.metastore.disk.DurableFiles;
import io.metastore.disk.PrivateFiles;
import io.metastore.jdk.Background;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Provides the files for new segments. Files of discarded segments are used again, because a sync
 * is cheaper when the file system need not record new blocks or a new size. One thread.
 */
final class SegmentFiles implements AutoCloseable {
    /** Enough for the 384 MiB that a snapshot of the memory engine can discard. */
    static final int SPARES_MAX = 26;

    private static final Logger LOG = Logger.getLogger(SegmentFiles.class);

    private final Path directory;
    private final long roomBytesMin;
    private final SecureRandom stamps = new SecureRandom();
    private final Deque<Long> spares = new ArrayDeque<>();
    private CompletableFuture<Void> deleting = CompletableFuture.completedFuture(null);
    private long lastNumber;

    /**
     * @param used all other files of segments are spare
     * @param roomBytesMin with less free space on the disk, no spare file is kept
     */
    SegmentFiles(Path directory, Collection<Segment> used, long roomBytesMin) throws IOException {
        this.roomBytesMin = roomBytesMin;
        this.directory = directory;
        Set<Long> numbers = used.stream().map(Segment::number).collect(Collectors.toSet());
        try (var files = Files.newDirectoryStream(directory, SegmentFiles::isSegment)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                long number = Long.parseLong(name.replace(Segment.SUFFIX, ""));
                lastNumber = Math.max(lastNumber, number);
                if (!numbers.contains(number)) {
                    release(number);
                }
            }
        }
    }

    static boolean isSegment(Path file) {
        return file.getFileName().toString().matches("[1-9]\\d{0,17}\\" + Segment.SUFFIX);
    }

    /** An empty segment whose file is durable. */
    Segment next(long firstIndex) throws IOException {
        Long number = spares.pollLast();
        if (number == null) {
            number = ++lastNumber;
            try {
                PrivateFiles.create(Segment.file(directory, number)).close();
            } catch (IOException e) {
                throw new LogUnchangedException(e);
            }
            DurableFiles.sync(directory);
        }
        return new Segment(directory, number, stamps.nextLong(), firstIndex);
    }

    /** Takes back a file that the durable list does not name. */
    void release(long number) {
        spares.add(number);
        keepSpares(directory.toFile().getUsableSpace() < roomBytesMin ? 0 : SPARES_MAX);
    }

    /** Returns when the disk has their space back. */
    void deleteSpares() {
        keepSpares(0);
        deleting.join();
    }

    private void keepSpares(int kept) {
        while (spares.size() > kept) {
            // Deleting takes long enough to delay writes. The number is not used again meanwhile.
            Path file = Segment.file(directory, spares.remove());
            deleting = deleting.thenRunAsync(Background.vital(() -> delete(file)));
        }
    }

    private static void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            LOG.warnf("cannot remove %s: %s", file, e);
        }
    }

    @Override
    public void close() {
        deleting.join();
    }
}
