package io.metastore.tests.releases;

import io.metastore.tests.cluster.Folders;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;

/** Packs and unpacks directories. */
final class Zip {
    private Zip() {}

    static void pack(Path directory, Path archive) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive, Map.of("create", "true"))) {
            Folders.copy(directory, zip.getPath("content"));
        }
    }

    /**
     * @param directory must not exist
     */
    static void unpack(Path archive, Path directory) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            Folders.copy(zip.getPath("content"), directory);
        }
    }
}
