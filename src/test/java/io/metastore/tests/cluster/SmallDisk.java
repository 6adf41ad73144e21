package io.metastore.tests.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A file system of a few megabytes in its own mount and user namespaces. It needs neither root nor
 * a loop device. A helper process keeps the namespaces while members in them start and stop. It
 * exits together with this JVM, which also removes the file system.
 */
public final class SmallDisk implements AutoCloseable {
    private static final String MOUNTED = "mounted";
    private static final int BLOCK_BYTES = 64 << 10;

    private final Path mountPoint;
    private final Process holder;

    /**
     * Mounts the file system.
     *
     * @param mountPoint an existing directory; it stays empty outside the namespaces
     * @throws IllegalStateException if the machine does not allow this
     */
    public SmallDisk(Path mountPoint, int megabytes) {
        this.mountPoint = mountPoint;
        String mount = "mount -t tmpfs -o size=%dm tmpfs \"$0\"".formatted(megabytes);
        List<String> command =
                List.of(
                        "unshare",
                        "--user",
                        "--map-root-user",
                        "--mount",
                        "sh",
                        "-c",
                        // The process exits at the end of its input.
                        mount + " && echo " + MOUNTED + " && exec cat",
                        mountPoint.toString());
        try {
            holder = new ProcessBuilder(command).redirectErrorStream(true).start();
            String said =
                    new BufferedReader(
                                    new InputStreamReader(
                                            holder.getInputStream(), StandardCharsets.UTF_8))
                            .readLine();
            if (!MOUNTED.equals(said)) {
                holder.destroyForcibly();
                throw new IllegalStateException(
                        "this scenario needs user and mount namespaces (unshare): " + said);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("this scenario needs unshare", e);
        }
    }

    public Path mountPoint() {
        return mountPoint;
    }

    /** The command prefix that makes the file system visible. The command keeps its process ID. */
    List<String> enter() {
        return List.of(
                "nsenter",
                "--target",
                Long.toString(holder.pid()),
                "--user",
                "--preserve-credentials",
                "--mount",
                "--");
    }

    /** The path at which this process can access a file on it. */
    public Path seen(Path inside) {
        return Path.of("/proc/" + holder.pid() + "/root" + inside);
    }

    /**
     * Creates a file that leaves only this number of bytes free. It does not take what a member
     * frees meanwhile.
     *
     * @return the size of the file in bytes
     */
    public long fillUpTo(long freeBytes) {
        byte[] block = new byte[BLOCK_BYTES];
        try (var file = Files.newOutputStream(ballast())) {
            long left = free() - freeBytes;
            while (left > 0) {
                file.write(block, 0, (int) Math.min(BLOCK_BYTES, left));
                left = Math.min(left - BLOCK_BYTES, free() - freeBytes);
            }
        } catch (IOException e) {
            // Another process used the last bytes. The disk is full, as intended.
            if (free() > BLOCK_BYTES) {
                throw new UncheckedIOException(e);
            }
        }
        return ballast().toFile().length();
    }

    /** Deletes the file. */
    public void release() {
        try {
            Files.deleteIfExists(ballast());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public long free() {
        return seen(mountPoint).toFile().getUsableSpace();
    }

    private Path ballast() {
        return seen(mountPoint).resolve("ballast");
    }

    @Override
    public void close() {
        holder.destroyForcibly();
    }
}
