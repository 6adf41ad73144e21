package io.metastore.etcdwal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of a log, open for reading.
 *
 * @param sequence the number of the file in the log
 */
record Segment(Path file, long sequence, FileChannel channel) implements AutoCloseable {
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{16})-[0-9a-f]{16}\\.wal");

    /** Returns the number of a file in its log, or nothing if it is not a log file. */
    static Optional<Long> sequence(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches()
                ? Optional.of(Long.parseUnsignedLong(name.group(1), 16))
                : Optional.empty();
    }

    /**
     * Opens and locks a file, so that etcd cannot use it until it is closed. etcd's own locks
     * conflict with those of Java.
     *
     * @throws WalInUseException if an etcd uses it
     */
    static Segment open(Path file, long sequence) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
        if (!isFree(channel)) {
            channel.close();
            throw new WalInUseException(file);
        }
        return new Segment(file, sequence, channel);
    }

    private static boolean isFree(FileChannel channel) throws IOException {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
