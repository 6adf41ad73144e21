package io.metastore.raft.jraft.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.google.protobuf.ByteString;
import io.metastore.raft.jraft.storage.LibrarySettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PartialSnapshotTest {
    static {
        LibrarySettings.apply();
    }

    @Test
    void bytes_whose_sync_has_failed_are_fetched_again(@TempDir Path directory) throws IOException {
        var files = List.of(new SnapshotListing.File("a", SnapshotListing.UNKNOWN));
        var listing = new SnapshotListing(SnapshotMeta.getDefaultInstance(), files);
        var syncs = new AtomicInteger();
        PartialSnapshot.Sync failsOnce =
                file -> {
                    if (syncs.incrementAndGet() == 2) {
                        throw new IOException("Input/output error");
                    }
                };
        var part = ByteString.copyFrom(new byte[(int) PartialSnapshot.UNSYNCED_BYTES_MAX]);
        try (var first = new PartialSnapshot(directory, 1, ByteString.EMPTY, listing, failsOnce)) {
            first.append(0, part);
            assertThatThrownBy(() -> first.append(0, part)).isInstanceOf(IOException.class);
        }

        try (var resumed = new PartialSnapshot(directory, 1, ByteString.EMPTY, listing)) {
            assertThat(resumed.bytes(0)).isEqualTo(part.size());
        }
    }
}
