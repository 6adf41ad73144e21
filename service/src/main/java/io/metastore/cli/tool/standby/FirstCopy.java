package io.metastore.cli.tool.standby;

import com.google.protobuf.CodedOutputStream;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.backup.BaseSteps;
import io.metastore.backup.CorruptBackupException;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.feed.FeedBreak;
import io.metastore.cli.tool.feed.FeedReader;
import io.metastore.cli.tool.transfer.ReceivedSnapshot;
import io.metastore.feed.Changes;
import io.metastore.feed.Position;
import io.metastore.text.ByteSize;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Loads a snapshot of the source into the standby. Meanwhile another thread keeps the feed on disk,
 * because the source may compact its history before the copy is complete.
 */
final class FirstCopy {
    private final Sites sites;
    private final Path work;
    private final FollowerStatus status;
    private volatile boolean loaded;

    /** The size of the spool up to its last complete step. */
    private long completeBytes;

    private long writtenBytes;

    FirstCopy(Sites sites, Path work, FollowerStatus status) {
        this.sites = sites;
        this.work = work;
        this.status = status;
    }

    void run(Epoch epoch) throws FeedBreak, IOException, InterruptedException {
        Path snapshot = work.resolve("base.db");
        Path spool = work.resolve("feed");
        try {
            long revision;
            try (Connection member = sites.source().connect();
                    OutputStream out = new BufferedOutputStream(Files.newOutputStream(spool));
                    var feed =
                            new FeedReader(
                                    member.channel(),
                                    sites.source().options(),
                                    Position.getDefaultInstance(),
                                    Epoch.PACE,
                                    (step, position) -> write(step, out))) {
                var spooler = new Thread(() -> spool(feed), "standby-spool");
                spooler.start();
                try {
                    revision = load(epoch, snapshot);
                } finally {
                    loaded = true;
                    spooler.join();
                }
            } catch (StatusRuntimeException e) {
                throw sites.source().failed(e);
            }
            Files.delete(snapshot);
            try (InputStream in = new BufferedInputStream(Files.newInputStream(spool))) {
                for (long read = 0; read < completeBytes; ) {
                    Changes step = Changes.parseDelimitedFrom(in);
                    read += CodedOutputStream.computeMessageSizeNoTag(step);
                    epoch.sendAfter(revision, step);
                }
            }
            epoch.flush();
        } finally {
            status.spoolBytes = 0;
            Files.deleteIfExists(snapshot);
            Files.deleteIfExists(spool);
        }
    }

    private long load(Epoch epoch, Path snapshot) throws IOException, InterruptedException {
        status.log.log("taking a snapshot of " + sites.source());
        var parts =
                MaintenanceGrpc.newBlockingStub(sites.source().connection().channel())
                        .snapshot(SnapshotRequest.getDefaultInstance());
        long bytes = ReceivedSnapshot.save(parts, snapshot).bytes();
        try (var base = new BaseSteps(snapshot)) {
            status.log.log(
                    "loading revision %d (%s); its users replace those of the target"
                            .formatted(base.revision(), ByteSize.text(bytes)));
            do {
                epoch.send(base.start());
            } while (!epoch.flush().getState().getLastRow().isEmpty());
            base.send(
                    step -> {
                        epoch.send(step);
                        status.loading(epoch.status());
                    });
            epoch.flush();
            return base.revision();
        } catch (CorruptBackupException e) {
            throw new ToolFailure("the snapshot is damaged: " + e.getMessage(), e);
        }
    }

    /** If it ends early, the history of the source has to bridge the rest. */
    private void spool(FeedReader feed) {
        try {
            while (!loaded) {
                if (writtenBytes >= status.spoolBytesMax) {
                    throw new ToolFailure("--spool-bytes is reached");
                }
                feed.poll();
            }
        } catch (FeedBreak | IOException | InterruptedException | RuntimeException e) {
            status.log.failed("keep the changes during the first copy", e);
        }
    }

    private void write(Changes step, OutputStream out) throws IOException {
        step.writeDelimitedTo(out);
        writtenBytes += CodedOutputStream.computeMessageSizeNoTag(step);
        completeBytes = step.getPartial() ? completeBytes : writtenBytes;
        status.spoolBytes = writtenBytes;
    }
}
