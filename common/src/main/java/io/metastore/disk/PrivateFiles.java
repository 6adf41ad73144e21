package io.metastore.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Files and directories that only their owner can read, whatever the umask is. They are created
 * with these permissions, because whoever opens a file before they change can go on reading it.
 */
public final class PrivateFiles {
    private static final String MODE = "unix:mode";
    private static final int ALL = 07777;
    private static final int GROUP = 0070;
    private static final int GROUP_WRITES = 0020;
    private static final int OTHERS = 0007;

    private PrivateFiles() {}

    /** Creates a directory, unless it exists. Missing parents get the usual permissions. */
    public static Path createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Path parent = directory.toAbsolutePath().normalize().getParent();
            if (parent != null && !Files.isDirectory(parent)) {
                Files.createDirectories(parent);
            }
            Files.createDirectories(directory, permissions(directory, "rwx------"));
        }
        return directory;
    }

    /**
     * Opens a new file for writing. It replaces a file of that name. A link, pipe or device is used
     * as it is.
     */
    public static FileChannel create(Path file) throws IOException {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            Files.delete(file);
        }
        return FileChannel.open(
                file,
                Set.of(
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE),
                permissions(file, "rw-------"));
    }

    /**
     * Makes a directory private if it is open to all users. Its group keeps access if it may write,
     * because that is how a volume is shared, such as with {@code fsGroup} in Kubernetes.
     *
     * @return whether the permissions were changed
     * @throws IOException if they cannot be, for example because another user owns the directory
     */
    public static boolean closeToOthers(Path directory) throws IOException {
        if (!Files.isDirectory(directory) || !supports(directory, "unix")) {
            return false;
        }
        // Unlike the POSIX view, this one keeps the bit that passes the group on to new files.
        int mode = (Integer) Files.getAttribute(directory, MODE) & ALL;
        if ((mode & OTHERS) == 0) {
            return false;
        }
        int removed = (mode & GROUP_WRITES) == 0 ? GROUP | OTHERS : OTHERS;
        Files.setAttribute(directory, MODE, mode & ~removed);
        return true;
    }

    private static FileAttribute<?>[] permissions(Path path, String text) {
        if (!supports(path, "posix")) {
            return new FileAttribute<?>[0];
        }
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text))
        };
    }

    private static boolean supports(Path path, String view) {
        return path.getFileSystem().supportedFileAttributeViews().contains(view);
    }
}
