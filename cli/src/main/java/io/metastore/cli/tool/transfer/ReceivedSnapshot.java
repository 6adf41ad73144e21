package io.metastore.cli.tool.transfer;

import io.metastore.api.etcdserverpb.SnapshotResponse;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.disk.BackupDigest;
import io.metastore.disk.PartialFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;

/** A snapshot that arrives in parts. Used by one thread. */
public final class ReceivedSnapshot {
    private final BackupDigest digest = new BackupDigest();
    private String version = "";

    /**
     * Saves a snapshot to a file, which gets its name only after the data is verified.
     *
     * @throws CommandFailure if the snapshot is incomplete or corrupted
     */
    public static ReceivedSnapshot save(Iterator<SnapshotResponse> parts, Path file)
            throws IOException {
        var received = new ReceivedSnapshot();
        try (PartialFile target = new PartialFile(file)) {
            while (parts.hasNext()) {
                SnapshotResponse part = parts.next();
                target.write(part.getBlob().asReadOnlyByteBuffer());
                received.add(part);
            }
            received.verify();
            target.complete();
        }
        return received;
    }

    public void add(SnapshotResponse part) {
        digest.update(part.getBlob().asReadOnlyByteBuffer());
        if (!part.getVersion().isEmpty()) {
            version = part.getVersion();
        }
    }

    public long bytes() {
        return digest.totalBytes();
    }

    /** The storage version of the member; empty for members before 3.6. */
    public String version() {
        return version;
    }

    /** Checks the digest at the end of the data. */
    public void verify() {
        if (!BackupDigest.isBehind(bytes())) {
            throw new CommandFailure(
                    "the snapshot is incomplete: it ends after %d bytes, without a checksum"
                            .formatted(bytes()));
        }
        if (digest.mismatch().isPresent()) {
            throw new CommandFailure("the snapshot was corrupted in transit; try again");
        }
    }
}
