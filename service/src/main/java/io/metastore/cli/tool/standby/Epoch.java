package io.metastore.cli.tool.standby;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.metastore.api.EtcdError;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.feed.FeedBreak;
import io.metastore.cli.tool.feed.FeedReader;
import io.metastore.cli.tool.feed.SnapshotJob;
import io.metastore.feed.AccessVersion;
import io.metastore.feed.Changes;
import io.metastore.feed.ImportStep;
import io.metastore.feed.Position;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The time in which one follower imports into a standby. Any failure ends it. The next epoch reads
 * its position from the standby, so a follower has no state of its own. Used by one thread.
 */
final class Epoch implements AutoCloseable {
    /** The time between marks, and so about the least lag that a standby can prove. */
    static final FeedReader.Pace PACE = new FeedReader.Pace(Duration.ofMillis(250), false);

    private static final long BEAT_MILLIS = 500;

    private final Sites sites;
    private final Path work;
    private final ImportSender sender;
    private final ScheduledExecutorService beats =
            Executors.newSingleThreadScheduledExecutor(
                    task -> {
                        var thread = new Thread(task, "standby-beats");
                        thread.setDaemon(true);
                        return thread;
                    });
    private @Nullable FeedReader reader;
    private @Nullable SnapshotJob job;
    private long jobDueMillis;
    private AccessVersion users = AccessVersion.getDefaultInstance();
    private long marks;

    /** Takes over the standby, unless it has changed since it had this status. */
    Epoch(Sites sites, long sourceId, StandbyStatusResponse seen, Path work) {
        this.sites = sites;
        this.work = work;
        Site target = sites.target();
        StandbyStatusResponse claim = target.changeMode(follow(sites, sourceId, seen));
        Connection member = target.connection();
        ConnectionOptions options = target.options();
        sender = new ImportSender(claim, request -> call(member, options, request));
        var unused =
                beats.scheduleWithFixedDelay(
                        sender::beat, BEAT_MILLIS, BEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    static ChangeModeRequest.Builder follow(
            Sites sites, long sourceId, StandbyStatusResponse seen) {
        return Site.change(Action.FOLLOW, seen)
                .setPrimary(sites.source().toString())
                .setPrimaryClusterId(sourceId);
    }

    private static CompletionStage<StandbyStatusResponse> call(
            Connection member, ConnectionOptions options, ImportRequest request) {
        var response = new CompletableFuture<StandbyStatusResponse>();
        options.limited(AdminGrpc.newStub(member.channel()))
                .importChanges(
                        request,
                        new StreamObserver<>() {
                            @Override
                            public void onNext(StandbyStatusResponse status) {
                                response.complete(status);
                            }

                            @Override
                            public void onError(Throwable failure) {
                                response.completeExceptionally(failure);
                            }

                            @Override
                            public void onCompleted() {}
                        });
        return response;
    }

    /** The standby after the last confirmed import. */
    StandbyStatusResponse status() {
        return sender.status();
    }

    /** Passes a step to the standby. */
    void send(ImportStep step) throws InterruptedException {
        try {
            sender.send(step);
        } catch (StatusRuntimeException e) {
            throw ofTarget(e);
        }
    }

    /** Passes on a step of a stored feed, of which the standby has all events up to a revision. */
    void sendAfter(long revision, Changes step) throws InterruptedException {
        if (step.getRevision() > revision) {
            send(ImportStep.newBuilder().setChanges(step).build());
        } else if (step.getLeasesCount() > 0) {
            // The feed names each lease only once.
            send(
                    ImportStep.newBuilder()
                            .setChanges(Changes.newBuilder().addAllLeases(step.getLeasesList()))
                            .build());
        }
    }

    /** Waits until the standby has all that was sent. */
    StandbyStatusResponse flush() throws InterruptedException {
        try {
            return sender.flush();
        } catch (StatusRuntimeException e) {
            throw ofTarget(e);
        }
    }

    private RuntimeException ofTarget(StatusRuntimeException failure) {
        Status status = failure.getStatus();
        if (EtcdError.NO_SPACE.message().equals(status.getDescription())) {
            return new ToolFailure(
                    "the standby is out of space. Free its disk or raise its --quota-backend-bytes, then run metastore alarm disarm there",
                    failure);
        }
        return status.getCode() == Status.Code.FAILED_PRECONDITION
                        && !EtcdError.NOT_SUPPORTED_FOR_LEARNER
                                .message()
                                .equals(status.getDescription())
                ? new Rejected(String.valueOf(status.getDescription()))
                : sites.target().failed(failure);
    }

    /** Opens the feed where the standby is. */
    void open(Channel source) throws FeedBreak, InterruptedException {
        if (reader != null) {
            reader.close();
        }
        StandbyStatusResponse status = flush();
        users =
                AccessVersion.newBuilder()
                        .setRevision(status.getAuthRevision())
                        .setEnabled(status.getAuthEnabled())
                        .build();
        Position position = PastEvents.position(sites.target(), status);
        try {
            reader = new FeedReader(source, sites.source().options(), position, PACE, this::take);
        } catch (StatusRuntimeException e) {
            throw sites.source().failed(e);
        }
    }

    /** Passes on what arrives next. Waits at most for the time between two marks. */
    void poll() throws FeedBreak, IOException, InterruptedException {
        FeedReader feed = Objects.requireNonNull(reader);
        try {
            feed.poll();
        } catch (StatusRuntimeException e) {
            throw sites.source().failed(e);
        }
        sender.primaryIsAt(feed.clusterRevision());
    }

    /**
     * Returns when the standby has all that the source has now: keys, leases and users.
     *
     * @param check is called often, and may throw
     */
    StandbyStatusResponse catchUp(Runnable check)
            throws FeedBreak, IOException, InterruptedException {
        FeedReader feed = Objects.requireNonNull(reader);
        // A mark that waits for its events is older than this call.
        long wanted = marks + (feed.hasMark() ? 2 : 1);
        for (; marks < wanted || !users.equals(feed.access()); check.run()) {
            if (marks < wanted) {
                feed.hurry();
            }
            jobDueMillis = 0;
            poll();
        }
        return flush();
    }

    private void take(Changes step, Position position) throws IOException {
        try {
            send(
                    ImportStep.newBuilder()
                            .setChanges(step.getTimeMillis() == 0 ? step : withUsers(step))
                            .build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Only a snapshot has the passwords, so each change of the users costs one. */
    private Changes withUsers(Changes mark) {
        marks++;
        AccessVersion present = Objects.requireNonNull(reader).access();
        SnapshotJob running = job;
        if (running == null) {
            if (!present.equals(users) && System.currentTimeMillis() >= jobDueMillis) {
                job =
                        new SnapshotJob(
                                sites.source().connect(),
                                SegmentHeader.getDefaultInstance(),
                                present,
                                work,
                                null);
            }
            return mark;
        }
        try {
            SnapshotJob.Result result = running.result();
            if (result == null) {
                return mark;
            }
            job = null;
            users = running.version;
            // A stream of changes to users keeps a member busy for at most half of the time.
            jobDueMillis = 2 * result.doneMillis() - running.startMillis;
            return mark.toBuilder().setAccess(result.access()).build();
        } catch (ExecutionException e) {
            throw new ToolFailure(
                    "no snapshot with the users: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
    }

    @Override
    public void close() {
        beats.shutdownNow();
        if (reader != null) {
            reader.close();
        }
        if (job != null) {
            job.cancel();
        }
    }

    /** The standby cannot take what the source has sent. */
    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Rejected(String reason) {
            super(reason);
        }
    }
}
