package io.metastore.tests.faults;

import io.metastore.tests.cluster.Member;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The directory with the Raft snapshots of a member. */
public final class SnapshotFolder {
    private static final String PREFIX = "snapshot_";

    private final Path folder;

    public SnapshotFolder(Member member) {
        this.folder = member.dataDir().resolve("member").resolve("snapshot");
    }

    /** The index of the newest complete snapshot, or 0. */
    public long newestIndex() {
        return indexes().max().orElse(0);
    }

    /** Whether the member has started to receive a snapshot since then. */
    boolean isBeingInstalled(Instant since) {
        try (Stream<Path> all = Files.walk(folder.resolve("temp"))) {
            return all.anyMatch(path -> path.toFile().lastModified() >= since.toEpochMilli());
        } catch (NoSuchFileException | UncheckedIOException e) {
            // The files are renamed while they grow.
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The number of complete snapshots. */
    long count() {
        return indexes().count();
    }

    /**
     * Flips one bit in the middle of the largest file in the newest snapshot. The file is copied
     * first, because the engine may share it with its current data.
     */
    Path flipInLargest() {
        Path newest = folder.resolve(PREFIX + newestIndex());
        try (Stream<Path> files = Files.walk(newest)) {
            Path largest =
                    files.filter(Files::isRegularFile)
                            .max(Comparator.comparing(file -> file.toFile().length()))
                            .orElseThrow();
            byte[] bytes = Files.readAllBytes(largest);
            bytes[bytes.length / 2] ^= 0x40;
            Path copy = Files.write(largest.resolveSibling("damaged"), bytes);
            Files.move(copy, largest, StandardCopyOption.REPLACE_EXISTING);
            return largest;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private LongStream indexes() {
        try (Stream<Path> all = Files.list(folder)) {
            return all
                    .map(path -> path.getFileName().toString())
                    .filter(name -> name.matches(PREFIX + "[0-9]+"))
                    .mapToLong(name -> Long.parseLong(name.substring(PREFIX.length())))
                    .boxed()
                    .toList()
                    .stream()
                    .mapToLong(Long::longValue);
        } catch (NoSuchFileException e) {
            return LongStream.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
