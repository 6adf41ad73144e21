package io.metastore.tests.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An ext4 file system in an image on a loop device, which can hang, fail and lose its power. Mount
 * it at the data directory of a member before the first start. It needs root, and Python for {@link
 * #cutPower}. A helper process removes the mounts and the image when this is closed or the JVM
 * ends, however it ends; the system then frees the loop device.
 */
public final class LoopDisk implements AutoCloseable {
    /** The arguments are the mount point and the directory of the image. */
    private static final String CLEAN_UP =
            """
            trap '' HUP INT TERM PIPE
            cat
            if findmnt --mountpoint "$0"; then
                fsfreeze --unfreeze "$0"
                umount --recursive --lazy "$0"
            fi
            if findmnt --mountpoint "$1"; then umount --lazy "$1"; fi
            rm -r "$1"
            """;

    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: neither data nor journal is written. */
    private static final String SHUT_DOWN =
            """
            import fcntl, os, struct, sys
            for disk in [os.open(path, os.O_RDONLY) for path in sys.argv[1:]]:
                fcntl.ioctl(disk, 0x8004587D, struct.pack("I", 2))
            """;

    private final Path mountPoint;
    private final Path pool;
    private final Process cleaner;
    private volatile boolean frozen;

    /**
     * Creates and mounts a disk.
     *
     * @param mountPoint an empty directory, which is created if it is missing
     * @throws IllegalStateException if this process is not root, or the machine has no loop devices
     */
    public LoopDisk(Path mountPoint, int megabytes) {
        this(mountPoint, megabytes, false);
    }

    /** A disk that takes its blocks from a pool in memory when they are first written. */
    public static LoopDisk thin(Path mountPoint, int megabytes) {
        return new LoopDisk(mountPoint, megabytes, true);
    }

    private LoopDisk(Path mountPoint, int megabytes, boolean thin) {
        if (!run("id", "-u").equals("0")) {
            throw new IllegalStateException("this scenario needs root, to mount a loop device");
        }
        try {
            this.mountPoint = Files.createDirectories(mountPoint);
            this.pool = Files.createTempDirectory("metastore-e2e-disk-");
            this.cleaner =
                    new ProcessBuilder("sh", "-c", CLEAN_UP, mountPoint.toString(), pool.toString())
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            format(megabytes + "M", thin);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void format(String size, boolean thin) {
        if (thin) {
            run("mount", "-t", "tmpfs", "-o", "size=" + size, "tmpfs", pool);
        }
        run("mkfs.ext4", "-q", "-b", "4096", image(), size);
        if (thin) {
            // The blocks of the journal and of other metadata stay when the free ones are trimmed.
            run("fallocate", "--length", size, image());
        }
        mount();
    }

    private Path image() {
        return pool.resolve("image");
    }

    /** By default, ext4 writes renamed files and, every few seconds, its journal without a sync. */
    private void mount() {
        run("mount", "-t", "ext4", "-o", "loop,noauto_da_alloc,commit=600", image(), mountPoint);
    }

    /** The mount point. */
    public Path path() {
        return mountPoint;
    }

    /** Every write hangs until {@link #thaw}. A process that waits for one cannot be killed. */
    public void freeze() {
        run("fsfreeze", "--freeze", mountPoint);
        frozen = true;
    }

    /** Does nothing unless the disk is frozen. */
    public void thaw() {
        if (frozen) {
            run("fsfreeze", "--unfreeze", mountPoint);
            frozen = false;
        }
    }

    /** Loses everything that has not been synced. Every access fails until {@link #remount}. */
    public void cutPower() {
        cutPower(List.of(this));
    }

    /** The same for several disks at once. */
    public static void cutPower(List<LoopDisk> disks) {
        List<Object> command = new ArrayList<>(List.of("python3", "-c", SHUT_DOWN));
        disks.forEach(disk -> command.add(disk.mountPoint));
        run(command.toArray());
    }

    /** Empties the system's cache, as a reboot does. No process may be using the disk. */
    public void remount() {
        run("umount", "--recursive", mountPoint);
        mount();
    }

    /** Until {@link #remount}, syncs below this directory of the disk succeed and do nothing. */
    public void ignoreSyncs(Path directory) {
        Path lower = mountPoint.resolve(".lower");
        Path work = mountPoint.resolve(".work");
        run("mkdir", lower, work);
        run("sync", "--file-system", mountPoint);
        String options = "volatile,lowerdir=%s,upperdir=%s,workdir=%s";
        run(
                "mount",
                "-t",
                "overlay",
                "-o",
                options.formatted(lower, directory, work),
                "overlay",
                directory);
    }

    /**
     * Uses up the pool of a {@link #thin} disk. The file system still has room and accepts writes,
     * but the sync of a new block fails.
     */
    public void exhaustPool() {
        run("sync", "--file-system", mountPoint);
        run("fstrim", mountPoint);
        run("fallocate", "--length", pool.toFile().getUsableSpace(), pool.resolve("ballast"));
    }

    public void refillPool() {
        run("rm", pool.resolve("ballast"));
    }

    private static String run(Object... words) {
        List<String> command = List.of(words).stream().map(String::valueOf).toList();
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            String said =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(String.join(" ", command) + " failed: " + said);
            }
            return said.strip();
        } catch (IOException e) {
            throw new UncheckedIOException("this scenario needs " + command.get(0), e);
        }
    }

    /** Thaws and removes the disk. Members on it may still be running. */
    @Override
    public void close() {
        try {
            cleaner.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cleaner.onExit().join();
    }
}
