package io.metastore.cli.tool.feed;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.backup.BackupReader;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.transfer.ReceivedSnapshot;
import io.metastore.continuous.Location;
import io.metastore.feed.Access;
import io.metastore.feed.AccessVersion;
import io.metastore.feed.Base;
import io.metastore.feed.SegmentHeaderOrBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Takes a snapshot while the feed goes on: for a base, or only for the users, whose passwords
 * etcd's API does not show. It has its own connection, so it outlasts that of the feed.
 */
public final class SnapshotJob {
    /**
     * What the job has got.
     *
     * @param base null if only the users were wanted
     * @param doneMillis marks from this time on may have the users
     */
    public record Result(@Nullable Base base, Access access, long doneMillis) {}

    /** The users in the snapshot are at least as new as this. */
    public final AccessVersion version;

    public final long startMillis = System.currentTimeMillis();
    private final long firstSegment;
    private final long revision;
    private final FutureTask<Result> task;
    private final Connection member;

    /**
     * Starts the job.
     *
     * @param member the member that the feed reads, so that the snapshot is not behind it; closed
     *     by the job
     * @param location null if only the users are wanted
     */
    public SnapshotJob(
            Connection member,
            SegmentHeaderOrBuilder feed,
            AccessVersion version,
            Path work,
            @Nullable Location location) {
        this.member = member;
        this.version = version;
        this.firstSegment = feed.getNumber();
        this.revision = feed.getPosition().getRevision();
        this.task = new FutureTask<>(() -> take(work.resolve(UUID.randomUUID() + ".db"), location));
        var thread = new Thread(task, "backup-snapshot");
        thread.setDaemon(true);
        thread.start();
    }

    private Result take(Path file, @Nullable Location location) throws IOException {
        try (member) {
            ReceivedSnapshot.save(
                    MaintenanceGrpc.newBlockingStub(member.channel())
                            .snapshot(SnapshotRequest.getDefaultInstance()),
                    file);
            Access.Builder access = Access.newBuilder();
            Base.Builder base =
                    Base.newBuilder().setFirstSegment(firstSegment).setTimeMillis(startMillis);
            try (BackupReader snapshot = BackupReader.open(file)) {
                snapshot.visitAuth(
                        (key, value) ->
                                access.addRowsBuilder()
                                        .setKey(ByteString.copyFrom(key))
                                        .setValue(ByteString.copyFrom(value)));
                base.setRevision(location == null ? revision : snapshot.revision());
            }
            if (base.getRevision() < revision) {
                throw new ToolFailure("the snapshot is older than the changes");
            }
            return new Result(
                    location == null ? null : location.storeBase(file, base),
                    access.build(),
                    System.currentTimeMillis());
        } catch (StatusRuntimeException e) {
            throw member.failure(e);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Null while the job runs. */
    public @Nullable Result result() throws ExecutionException {
        try {
            return task.isDone() ? task.get() : null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    public void cancel() {
        task.cancel(true);
        member.close();
    }
}
