package io.metastore.engine.rocksdb;

import io.metastore.disk.DirectoryTree;
import io.metastore.disk.DurableFiles;
import io.metastore.engine.EngineException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The numbered directories of an engine. A restore builds a new database next to the current one.
 * When it is complete, renaming it to the next number makes it the current state. The directory
 * with the highest number is the state; all others are leftovers and get deleted.
 */
final class Generations {
    private static final String PREFIX = "generation-";
    private static final String BUILDING = "building";

    private final Path root;

    Generations(Path root) {
        this.root = root;
    }

    /** Returns the directory of the newest complete database and deletes the others. */
    Optional<Path> newest() {
        try {
            Files.createDirectories(root);
            // The name of the newest must be durable before the others go.
            DurableFiles.sync(root);
            List<Path> complete = complete();
            DirectoryTree.delete(building());
            Optional<Path> newest =
                    complete.stream().max(Comparator.comparingLong(Generations::number));
            for (Path older : complete) {
                if (!older.equals(newest.orElse(null))) {
                    DirectoryTree.delete(older);
                }
            }
            return newest;
        } catch (IOException e) {
            throw failed("open", e);
        }
    }

    /** Returns the directory of the newest complete database, and changes nothing. */
    Optional<Path> present() {
        try {
            return complete().stream().max(Comparator.comparingLong(Generations::number));
        } catch (IOException e) {
            throw failed("open", e);
        }
    }

    /** Returns an empty directory for a new database. It is ignored until {@link #switchTo}. */
    Path building() {
        return root.resolve(BUILDING);
    }

    /** Creates an empty directory to build a database in. */
    Path startBuilding() {
        try {
            DirectoryTree.delete(building());
            return building();
        } catch (IOException e) {
            throw failed("write", e);
        }
    }

    /** Makes the new database the current state and returns its final directory. */
    Path switchTo() {
        try {
            long last = complete().stream().mapToLong(Generations::number).max().orElse(0);
            Path next = root.resolve(PREFIX + (last + 1));
            DurableFiles.sync(building());
            DurableFiles.move(building(), next);
            return next;
        } catch (IOException e) {
            throw failed("write", e);
        }
    }

    /** Deletes a database that has been replaced. */
    static void removeReplaced(Path directory) {
        try {
            DirectoryTree.delete(directory);
        } catch (IOException e) {
            // The last reader cannot do anything about it. The next start deletes the directory.
            return;
        }
    }

    private List<Path> complete() throws IOException {
        try (var children = Files.list(root)) {
            return children.filter(child -> number(child) > 0).toList();
        }
    }

    private static long number(Path directory) {
        String name = directory.getFileName().toString();
        if (!name.startsWith(PREFIX)) {
            return 0;
        }
        try {
            return Long.parseLong(name.substring(PREFIX.length()));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private EngineException failed(String what, IOException e) {
        return new EngineException("cannot " + what + " the state in " + root + ": " + e, e);
    }
}
