package io.metastore.raft.jraft.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prepares a member whose log is in segments from its first start on, and never in RocksDB. */
public final class EmptySegments {
    private EmptySegments() {}

    public static void create(Path root) throws IOException {
        create(root, 1);
    }

    public static void create(Path root, long firstIndex) throws IOException {
        var directory = new DataDirectory(root);
        Path log = Files.createDirectories(directory.log());
        Files.write(directory.voteFile(), Vote.NONE.encode());
        try (var segments =
                SegmentLog.create(
                        log, firstIndex, SegmentLog.SEGMENT_BYTES, SegmentLog.Sync.DATA)) {
            segments.publish();
        }
    }
}
