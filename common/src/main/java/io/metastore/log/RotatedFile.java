package io.metastore.log;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * A log file that is rotated when it gets too large. Old files have the same names as in etcd, such
 * as {@code etcd-2026-12-17T18-00-00.000.log} for {@code etcd.log}. The handler flushes after each
 * line, so lines are never split between files. As in etcd, only the owner can read a new file, and
 * rotation keeps permissions that someone has changed. Called under the lock of the handler.
 */
final class RotatedFile extends OutputStream {
    private static final long MEGABYTE = 1 << 20;

    private final Path file;
    private final Rotation rotation;
    private final Clock clock;
    private final DateTimeFormatter names;
    private OutputStream out;
    private long bytes;
    private boolean lineBegins = true;
    private Set<PosixFilePermission> permissions = PosixFilePermissions.fromString("rw-------");

    RotatedFile(Path file, Rotation rotation, Clock clock) throws IOException {
        this.file = file;
        this.rotation = rotation;
        this.clock = clock;
        ZoneId zone = rotation.localTime() ? ZoneId.systemDefault() : ZoneOffset.UTC;
        names =
                DateTimeFormatter.ofPattern("-yyyy-MM-dd'T'HH-mm-ss.SSS", Locale.ROOT)
                        .withZone(zone);
        out = open();
    }

    private OutputStream open() throws IOException {
        bytes = Files.exists(file) ? Files.size(file) : 0;
        return new BufferedOutputStream(append(file));
    }

    private OutputStream append(Path to) throws IOException {
        return Channels.newOutputStream(
                FileChannel.open(
                        to,
                        Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                        PosixFilePermissions.asFileAttribute(permissions)));
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] line, int offset, int length) throws IOException {
        boolean full = bytes + length > rotation.sizeMegabytesMax() * MEGABYTE;
        if (lineBegins && full && bytes > 0) {
            rotate();
        }
        lineBegins = false;
        out.write(line, offset, length);
        bytes += length;
    }

    @Override
    public void flush() throws IOException {
        out.flush();
        lineBegins = true;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    private void rotate() throws IOException {
        out.close();
        permissions = Files.getPosixFilePermissions(file);
        Path old = file.resolveSibling(stem() + names.format(clock.instant()) + ending());
        Files.move(file, old);
        out = open();
        if (rotation.compress()) {
            compress(old);
        }
        clean();
    }

    private void compress(Path old) throws IOException {
        Path small = old.resolveSibling(old.getFileName() + ".gz");
        try (OutputStream out = new GZIPOutputStream(append(small))) {
            Files.copy(old, out);
        }
        Files.delete(old);
    }

    private void clean() throws IOException {
        List<Path> old = old();
        Instant oldest = clock.instant().minus(Duration.ofDays(rotation.ageDaysMax()));
        for (int i = 0; i < old.size(); i++) {
            boolean tooMany = rotation.filesMax() > 0 && i >= rotation.filesMax();
            boolean tooOld =
                    rotation.ageDaysMax() > 0
                            && Files.getLastModifiedTime(old.get(i)).toInstant().isBefore(oldest);
            if (tooMany || tooOld) {
                Files.deleteIfExists(old.get(i));
            }
        }
    }

    /** The old files, newest first. */
    private List<Path> old() throws IOException {
        Pattern names =
                Pattern.compile(
                        Pattern.quote(stem())
                                + "-\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\d\\.\\d{3}"
                                + Pattern.quote(ending())
                                + "(\\.gz)?");
        try (Stream<Path> files = Files.list(file.resolveSibling("."))) {
            return files.filter(path -> names.matcher(name(path)).matches())
                    .sorted(Comparator.comparing(RotatedFile::name).reversed())
                    .toList();
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private String stem() {
        String name = name(file);
        int dot = name.lastIndexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    private String ending() {
        return name(file).substring(stem().length());
    }
}
