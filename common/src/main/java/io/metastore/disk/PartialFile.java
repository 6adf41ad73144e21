package io.metastore.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file that gets its final name only when it is complete and synced to disk. Until then, its name
 * ends with {@code .part}. It is deleted if it is closed early. Only its owner can read it.
 */
public final class PartialFile implements SnapshotTarget {
    private final Path file;
    private final Path part;
    private final FileChannel channel;
    private final SteadyOutput output;

    public PartialFile(Path file) throws IOException {
        this(file, file.resolveSibling(file.getFileName() + ".part"));
    }

    /**
     * @param part its name until it is complete; replaces a file of that name
     */
    public PartialFile(Path file, Path part) throws IOException {
        this.file = file;
        this.part = part;
        Files.deleteIfExists(part);
        this.channel = PrivateFiles.create(part);
        this.output = new SteadyOutput(channel);
    }

    /** Another way to write. The caller does not close it. */
    public WritableByteChannel channel() {
        return output;
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            output.write(bytes);
        }
    }

    @Override
    public void complete() throws IOException {
        channel.force(true);
        channel.close();
        DurableFiles.move(part, file);
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(part);
    }
}
