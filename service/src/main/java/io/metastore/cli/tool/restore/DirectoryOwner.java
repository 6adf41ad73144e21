package io.metastore.cli.tool.restore;

import io.metastore.datadir.StartDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives what root has restored to the user of the member. That is the owner of its old data, or
 * else of the nearest directory above it.
 */
final class DirectoryOwner {
    private static final String ROOT = "root";

    private final Path member;
    private final Path wal;

    /** The directories that the restore will create, the lowest first. */
    private final List<Path> missing = new ArrayList<>();

    private final PosixFileAttributes owner;

    /** Looks at the directories before the restore. */
    DirectoryOwner(Path data, Path wal) throws IOException {
        this.member = data.resolve("member").toAbsolutePath().normalize();
        this.wal = wal.toAbsolutePath().normalize();
        this.owner = Files.readAttributes(nearestExisting(member), PosixFileAttributes.class);
        for (Path directory : List.of(this.wal, member)) {
            for (Path above = directory; !Files.exists(above); above = parentOf(above)) {
                missing.add(above);
            }
        }
    }

    private static Path nearestExisting(Path path) {
        return Files.exists(path) ? path : nearestExisting(parentOf(path));
    }

    /** The root directory exists, so a missing path has a parent. */
    private static Path parentOf(Path missing) {
        return Objects.requireNonNull(missing.getParent());
    }

    /**
     * Changes the owner of the new files, and of no others.
     *
     * @param further other directories that the restore has created
     * @return the name of the user; empty if nothing had to change
     */
    Optional<String> handOver(List<Path> further) throws IOException {
        String user = owner.owner().getName();
        if (user.equals(ROOT) || !System.getProperty("user.name").equals(ROOT)) {
            return Optional.empty();
        }
        try (Stream<Path> entries = Files.list(wal)) {
            for (Path entry : entries.toList()) {
                if (!wal.startsWith(member)
                        && StartDirectory.isWritten(entry.getFileName().toString())) {
                    giveTree(entry);
                }
            }
        }
        giveTree(member);
        for (Path directory : Stream.concat(further.stream(), missing.stream()).toList()) {
            give(directory);
        }
        return Optional.of(user);
    }

    /** A directory comes after its content, so its new owner cannot change that meanwhile. */
    private void giveTree(Path top) throws IOException {
        try (Stream<Path> tree = Files.walk(top)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                give(path);
            }
        }
    }

    private void give(Path path) throws IOException {
        var view =
                Files.getFileAttributeView(
                        path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        view.setGroup(owner.group());
        view.setOwner(owner.owner());
    }
}
