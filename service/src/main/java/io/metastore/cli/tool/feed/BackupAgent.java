package io.metastore.cli.tool.feed;

import io.grpc.StatusRuntimeException;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Location;
import io.metastore.continuous.LocationException;
import io.metastore.continuous.Segment;
import io.metastore.continuous.SegmentWriter;
import io.metastore.feed.AccessVersion;
import io.metastore.feed.Changes;
import io.metastore.feed.Position;
import io.metastore.feed.SegmentHeader;
import io.metastore.feed.SegmentHeaderOrBuilder;
import io.metastore.s3.ObjectStoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the feed of a cluster in a location. It has no state of its own: after a kill, or when
 * another agent was faster, it goes on from the newest segment. One thread runs it, any may stop
 * it.
 */
public final class BackupAgent {
    /** How long a stopping agent tries to store what it has. */
    public static final Duration DRAIN = Duration.ofSeconds(10);

    private static final long SNAPSHOT_PAUSE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(5);

    private final Location location;
    private final ConnectionOptions cluster;
    private final AgentSettings settings;
    private final AgentStatus status;
    private final Path work;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private int attempts;
    private long clusterId;

    /**
     * @param work a private directory for snapshots and waiting segments
     */
    public BackupAgent(
            Location location,
            ConnectionOptions cluster,
            AgentSettings settings,
            AgentStatus status,
            Path work) {
        this.location = location;
        this.cluster = cluster;
        this.settings = settings;
        this.status = status;
        this.work = work;
    }

    /** Runs until it is stopped. */
    public void run() throws InterruptedException {
        do {
            try {
                Catalog catalog = Catalog.read(location);
                catalog.explainedDamage().forEach(status::log);
                if (!catalog.chapters().isEmpty()) {
                    status.stored(catalog.chapters().get(catalog.chapters().size() - 1));
                }
                try (var spool = new Spool(location, work, settings.spoolBytes(), status)) {
                    new Turn(catalog, spool).run();
                }
                if (stopped.getCount() > 0) {
                    standBy();
                }
            } catch (IOException | ObjectStoreException | LocationException e) {
                status.failed("use the location", e);
            }
        } while (pause(settings.period()));
    }

    public void stop() {
        stopped.countDown();
    }

    /** Returns false if the agent is stopped. */
    private boolean pause(Duration time) throws InterruptedException {
        return !stopped.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Follows the segments of another agent, until it has missed three. */
    private void standBy() throws IOException, InterruptedException {
        status.log("another agent writes to the location; standing by");
        SegmentHeader last = Catalog.read(location).head().header();
        long seen = System.nanoTime();
        while (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - seen)
                < 3 * last.getIntervalMillis() + 1000) {
            Segment next = location.find(last.getNumber() + 1);
            if (next != null) {
                last = next.header();
                if (last.getPosition().getClusterId() == clusterId) {
                    status.stored(last);
                } else {
                    status.failed(
                            "use the location",
                            new ToolFailure("another cluster is backed up there"));
                }
                seen = System.nanoTime();
            } else if (!pause(settings.period())) {
                return;
            }
        }
        status.log("the other agent has stopped writing; taking over");
    }

    /** The time in which this agent writes. */
    private final class Turn {
        private final Spool spool;
        private final SegmentWriter writer;
        private final Retention retention = new Retention(location, settings, status);
        private @Nullable FeedReader reader;
        private @Nullable SnapshotJob job;
        private boolean reading;
        private long jobDueMillis;
        private long jobPauseMillis;

        Turn(Catalog catalog, Spool spool) {
            this.spool = spool;
            this.writer = new SegmentWriter(location, catalog, settings.interval(), spool);
        }

        void run() throws IOException, InterruptedException {
            try (retention) {
                List<Endpoint> endpoints = cluster.endpoints();
                while (goesOn()) {
                    try {
                        follow(endpoints.get(attempts % endpoints.size()));
                    } catch (FeedBreak e) {
                        (e.otherHistory ? status.timelines : status.gaps).incrementAndGet();
                        status.log(
                                "%s: %s; taking a new base"
                                        .formatted(
                                                e.otherHistory ? "new timeline" : "gap",
                                                e.getMessage()));
                        writer.breakOff(e.otherHistory);
                        cancelJob();
                    } catch (ToolFailure | IOException e) {
                        status.failed("read the changes", e);
                        // The cluster may be gone for good, so what has been read must not wait.
                        writer.seal();
                        if (++attempts % endpoints.size() == 0) {
                            pause(settings.period());
                        }
                    }
                }
                writer.seal();
                spool.drain(DRAIN);
            } finally {
                cancelJob();
            }
        }

        private boolean goesOn() {
            return stopped.getCount() > 0 && !spool.isOvertaken();
        }

        private void follow(Endpoint endpoint) throws FeedBreak, IOException, InterruptedException {
            try (Connection member = cluster.connect(endpoint)) {
                try (var feed =
                        new FeedReader(
                                member.channel(),
                                cluster,
                                writer.state().getPosition(),
                                new FeedReader.Pace(settings.period(), true),
                                (step, position) -> take(step, position, endpoint))) {
                    reader = feed;
                    reading = false;
                    while (goesOn()) {
                        if (spool.isFull()) {
                            status.failed(
                                    "read the changes",
                                    new ToolFailure("--spool-bytes is reached"));
                            pause(settings.period());
                        } else {
                            feed.poll();
                        }
                    }
                } catch (StatusRuntimeException e) {
                    throw member.failure(e);
                }
            }
        }

        private void take(Changes step, Position position, Endpoint endpoint) throws IOException {
            if (step.getTimeMillis() == 0 || reader == null) {
                writer.add(step, position);
                return;
            }
            clusterId = position.getClusterId();
            if (!reading) {
                reading = true;
                status.log("reading %s at revision %d".formatted(endpoint, step.getRevision()));
            }
            writer.keepFrom(retention.advance(spool.stored()));
            SnapshotJob running = job;
            SnapshotJob.Result result = running == null ? null : outcome(running);
            if (running != null && result != null && result.doneMillis() <= step.getTimeMillis()) {
                job = null;
                jobPauseMillis = 0;
                // A stream of changes to users keeps a member busy for at most half of the time.
                jobDueMillis = 2 * result.doneMillis() - running.startMillis;
                if (result.base() != null) {
                    writer.useBase(result.base());
                    reader.repeatLeases();
                }
                writer.add(
                        step.toBuilder().setAccess(result.access()).build(),
                        position,
                        running.version);
            } else {
                writer.add(step, position);
                startJob(reader.access(), endpoint);
            }
        }

        private SnapshotJob.@Nullable Result outcome(SnapshotJob running) {
            try {
                return running.result();
            } catch (ExecutionException e) {
                status.failed(
                        "take a snapshot", e.getCause() instanceof Exception cause ? cause : e);
                job = null;
                jobPauseMillis = Math.min(SNAPSHOT_PAUSE_MILLIS_MAX, 2 * jobPauseMillis + 1000);
                jobDueMillis = System.currentTimeMillis() + jobPauseMillis;
                return null;
            }
        }

        /** Only an agent whose segments arrive takes snapshots. */
        private void startJob(AccessVersion access, Endpoint endpoint) {
            SegmentHeaderOrBuilder feed = writer.state();
            long now = System.currentTimeMillis();
            if (job != null || now < jobDueMillis || spool.stored().getRun() != feed.getRun()) {
                return;
            }
            boolean base =
                    !writer.hasNextBase()
                            && !spool.isFailing()
                            && now - feed.getBase().getTimeMillis()
                                    >= settings.baseEvery().toMillis();
            if (base || (feed.hasBase() && !access.equals(feed.getAccess()))) {
                job =
                        new SnapshotJob(
                                cluster.connect(endpoint),
                                feed,
                                access,
                                work,
                                base ? location : null);
            }
        }

        private void cancelJob() {
            if (job != null) {
                job.cancel();
                job = null;
            }
            jobDueMillis = 0;
        }
    }
}
