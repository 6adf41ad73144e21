package io.metastore.tests.faults;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Damages the Raft log of a stopped MetaStore after its first run. Segment 1 is empty. */
final class LogFiles {
    private final Path file;

    /** Zeros follow the last entry. */
    private final long usedBytes;

    LogFiles(Path dataDir) {
        this.file = dataDir.resolve("member/log/2.segment");
        try {
            byte[] bytes = Files.readAllBytes(file);
            int end = bytes.length;
            while (bytes[end - 1] == 0) {
                end--;
            }
            this.usedBytes = end;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Flips one bit in the middle of the entries. Returns its position. */
    String flipInTheMiddle() {
        long at = usedBytes / 2;
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int old = bytes.read();
            bytes.seek(at);
            bytes.write(old ^ 0x40);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file + " at " + at;
    }

    /** Cuts into the last entry, as if the machine had stopped while writing. */
    void cutTail(int byteCount) {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(usedBytes - byteCount);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
