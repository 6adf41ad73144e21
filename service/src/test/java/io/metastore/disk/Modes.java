package io.metastore.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Permissions in octal digits, as {@code chmod} takes them. */
public final class Modes {
    private Modes() {}

    public static String of(Path path) {
        try {
            return Integer.toOctalString((Integer) Files.getAttribute(path, "unix:mode") & 07777);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Path set(Path path, String mode) throws IOException {
        return Files.setAttribute(path, "unix:mode", Integer.parseInt(mode, 8));
    }
}
