package io.metastore.simulation;

import io.metastore.raft.jraft.storage.DirectoryInspection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;

/** One wrong bit in the vote of a member, or in the position that the library has of a snapshot. */
final class FlippedBit {
    /** The index and the term come first in a position. */
    private static final int POSITION_BYTES = 4;

    private final Path file;
    private final byte[] intact;
    private final byte[] damaged;

    private FlippedBit(Path file, int at, SplittableRandom random) throws IOException {
        this.file = file;
        intact = Files.readAllBytes(file);
        damaged = intact.clone();
        damaged[at] = (byte) (damaged[at] ^ (1 << random.nextInt(3)));
        Files.write(file, damaged);
    }

    static FlippedBit in(Path directory, SplittableRandom random) {
        var parts = new DirectoryInspection(directory);
        Optional<Path> snapshot = parts.newestSnapshot();
        try {
            if (snapshot.isEmpty() || random.nextBoolean()) {
                // The last byte of the term, after the magic number.
                return new FlippedBit(parts.voteFile(), Integer.BYTES + Long.BYTES - 1, random);
            }
            Path file = snapshot.get().resolve("__raft_snapshot_meta");
            int position =
                    text(file)
                            .indexOf(
                                    text(snapshot.get().resolve("position"))
                                            .substring(0, POSITION_BYTES));
            // The first byte of the index, after its tag.
            return new FlippedBit(file, position + 1, random);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    /** Mends the file, unless the member has replaced it. */
    void undo() {
        try {
            if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), damaged)) {
                Files.write(file, intact);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
