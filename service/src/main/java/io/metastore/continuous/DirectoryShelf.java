package io.metastore.continuous;

import io.metastore.disk.DurableFiles;
import io.metastore.disk.PrivateFiles;
import io.metastore.disk.SteadyOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A location in a directory. Only the owner can read it. */
public record DirectoryShelf(Path directory) implements Shelf {
    @Override
    public void list(String folder, Consumer<String> names) throws IOException {
        if (Files.exists(directory.resolve(folder))) {
            try (Stream<Path> files = Files.list(directory.resolve(folder))) {
                files.forEach(file -> names.accept(String.valueOf(file.getFileName())));
            }
        }
    }

    @Override
    public @Nullable InputStream open(String name) throws IOException {
        try {
            return Files.newInputStream(directory.resolve(name));
        } catch (NoSuchFileException missing) {
            return null;
        }
    }

    @Override
    public boolean create(String name, byte[] content) throws IOException {
        return link(name, out -> out.write(content));
    }

    @Override
    public void write(String name, long bytesExpected, Content content) throws IOException {
        if (!link(name, content)) {
            throw new FileAlreadyExistsException(show(name));
        }
    }

    /** Unlike a rename, a link fails if its name is taken. */
    private boolean link(String name, Content content) throws IOException {
        Path file = directory.resolve(name).toAbsolutePath();
        Path folder = Objects.requireNonNull(file.getParent());
        if (!Files.isDirectory(folder)) {
            DurableFiles.sync(PrivateFiles.createDirectory(folder).resolve(".."));
        }
        Path part = directory.resolve(name + "." + UUID.randomUUID() + ".part");
        try (FileChannel channel = PrivateFiles.create(part)) {
            content.writeTo(Channels.newOutputStream(new SteadyOutput(channel)));
            channel.force(true);
            Files.createLink(file, part);
        } catch (FileAlreadyExistsException taken) {
            return false;
        } finally {
            Files.deleteIfExists(part);
        }
        DurableFiles.sync(folder);
        return true;
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
    }

    @Override
    public String show(String name) {
        return directory.resolve(name).toString();
    }

    @Override
    public void close() {
        // Nothing to close.
    }
}
