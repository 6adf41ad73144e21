package io.metastore.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the files of the console from the program. */
final class ConsoleResources {
    private static final String DIRECTORY = "/console";

    private ConsoleResources() {}

    /** The contents by path, such as {@code parts/dialog.js}. Reads from disk. */
    static SortedMap<String, byte[]> read() {
        URL page = ConsoleResources.class.getResource(DIRECTORY + "/index.html");
        try {
            return Objects.requireNonNull(page, "index.html").openConnection()
                            instanceof JarURLConnection jar
                    ? readJar(jar.getJarFileURL().toURI())
                    : read(Path.of(page.toURI()).getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the program is at " + page, e);
        }
    }

    static byte[] read(String name) {
        try (InputStream file =
                ConsoleResources.class.getResourceAsStream(DIRECTORY + "/" + name)) {
            return Objects.requireNonNull(file, name).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SortedMap<String, byte[]> readJar(URI jar) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(Path.of(jar))) {
            return read(files.getPath(DIRECTORY));
        }
    }

    private static SortedMap<String, byte[]> read(Path directory) throws IOException {
        SortedMap<String, byte[]> contents = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : (Iterable<Path>) paths.filter(Files::isRegularFile)::iterator) {
                String name = directory.relativize(path).toString().replace('\\', '/');
                contents.put(name, Files.readAllBytes(path));
            }
        }
        return contents;
    }
}
