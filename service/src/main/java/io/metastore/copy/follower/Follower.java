package io.metastore.copy.follower;

import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.continuous.Location;
import io.metastore.copy.AgentLog;
import io.metastore.copy.Host;
import io.metastore.copy.Site;
import io.metastore.copy.feed.Feed;
import io.metastore.copy.feed.FeedBreak;
import io.metastore.copy.feed.PastEvents;
import io.metastore.feed.Changes;
import io.metastore.feed.Position;
import io.metastore.text.ExplainedFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Keeps a standby equal to its source, through all failures that can pass. Used by one thread. */
public final class Follower {
    /** How the obstacle begins that only emptying the standby removes. */
    private static final String OTHER_HISTORY = "the source has another history: ";

    private static final String REMEDY =
            ". The standby keeps what it has. To follow again, start it with empty data directories";

    private static final long RETRY_MILLIS = 250;

    /** Another follower that has been silent for so long is gone. */
    private static final long TAKE_OVER_MILLIS = 2000;

    /** A compaction or a switch at the wrong moment can look like a break, but only once. */
    private static final int BREAKS_MAX = 3;

    /** The continuous backup of the source. */
    @FunctionalInterface
    public interface Backup {
        /** Null if there is none. */
        @Nullable Location open() throws IOException;
    }

    private final Site source;
    private final Site target;
    private final Host host;
    private final Backup backup;
    private final Path work;
    private final FollowerStatus status;
    private final AgentLog log;

    private long ownEpoch;
    private StandbyState other = StandbyState.getDefaultInstance();
    private long otherMillis;
    private boolean wasStandby;
    private boolean standsBy;
    private boolean hasReachedSource;
    private boolean hasMissedIndexes;
    private int breaks;
    private String remedy = REMEDY;

    /**
     * @param work a private directory for the snapshot and the spool
     */
    public Follower(Site source, Site target, Backup backup, Path work, FollowerStatus status) {
        this.source = source;
        this.target = target;
        this.host = source.host();
        this.backup = backup;
        this.work = work;
        this.status = status;
        this.log = status.log;
    }

    /** The target is a tenant, which shares its data directories with others. */
    public void intoTenant() {
        remedy =
                ". The standby keeps what it has. To follow again, remove the tenant there and add it again";
    }

    /**
     * Returns true when the standby has been promoted, and false if it cannot go on.
     *
     * @throws ExplainedFailure if the clusters do not fit together
     */
    public boolean run() {
        while (true) {
            try {
                StandbyStatusResponse seen = Pairing.standbyAt(target);
                StandbyState state = seen.getState();
                status.seen(seen);
                if (state.getMode() == Mode.PRIMARY && wasStandby) {
                    log.log(target + " is the primary now");
                    return true;
                }
                wasStandby = state.getMode() != Mode.PRIMARY;
                if (state.getObstacle().startsWith(OTHER_HISTORY)) {
                    log.log("cannot follow any more: " + state.getObstacle());
                    return false;
                }
                if (isFree(state) && !follow(seen)) {
                    return false;
                }
                if (standsBy && !hasReachedSource) {
                    // Wrong flags must not show only when the other follower is gone.
                    Feed.requireReadable(source);
                    hasReachedSource = true;
                }
            } catch (Pairing.Mismatch | Feed.Unsupported e) {
                throw e;
            } catch (ImportSender.Displaced e) {
                ownEpoch = 0;
            } catch (ExplainedFailure | IOException | UncheckedIOException e) {
                log.failed("follow", e);
            } finally {
                status.importing = false;
            }
            host.sleep(RETRY_MILLIS);
        }
    }

    /** Whether no other follower imports. */
    private boolean isFree(StandbyState state) {
        if (state.getMode() == Mode.PRIMARY || state.getYielded() || state.getEpoch() == ownEpoch) {
            return true;
        }
        if (state.getEpoch() != other.getEpoch() || state.getSequence() != other.getSequence()) {
            if (other.getEpoch() == state.getEpoch() && !standsBy) {
                standsBy = true;
                log.log("another follower or a switch imports; standing by");
            }
            other = state;
            otherMillis = host.steadyMillis();
        }
        return host.steadyMillis() - otherMillis > TAKE_OVER_MILLIS;
    }

    /** Runs one epoch. Returns false if no further one can succeed. */
    private boolean follow(StandbyStatusResponse seen) throws IOException {
        long sourceId = Pairing.primaryOf(source, target, seen);
        try (var epoch = new Epoch(target, Epoch.claim(source, sourceId, seen), status)) {
            ownEpoch = epoch.status().getState().getEpoch();
            wasStandby = true;
            standsBy = false;
            status.importing = true;
            String obstacle = importAll(epoch);
            if (obstacle.isEmpty()) {
                return true;
            }
            if (++breaks < BREAKS_MAX) {
                log.log("trying again, in case this passes: " + obstacle);
                return true;
            }
            log.log("cannot follow any more: " + obstacle);
            status.seen(
                    target.changeMode(
                            Epoch.claim(source, sourceId, epoch.status()).setObstacle(obstacle)));
            return false;
        }
    }

    /** Returns why it cannot go on, or nothing if another epoch can. */
    private String importAll(Epoch epoch) throws IOException {
        try {
            try {
                relay(epoch);
            } catch (FeedBreak e) {
                if (epoch.flush().getState().getMode() == Mode.LOADING) {
                    log.failed("finish the first copy", e);
                } else if (!e.otherHistory && fillGap(epoch)) {
                    breaks = 0;
                    log.log(
                            "the backup has filled a gap up to revision "
                                    + epoch.status().getRevision());
                } else {
                    throw e;
                }
            }
            return "";
        } catch (Epoch.Rejected e) {
            boolean differs = String.valueOf(e.getMessage()).contains("does not follow from");
            return (differs ? OTHER_HISTORY : "") + e.getMessage() + remedy;
        } catch (FeedBreak e) {
            return e.otherHistory
                    ? OTHER_HISTORY + e.getMessage() + remedy
                    : e.getMessage()
                            + remedy
                            + ", or name a continuous backup that has the rest with --backup";
        }
    }

    /** Ends only with a failure. */
    private void relay(Epoch epoch) throws FeedBreak, IOException {
        StandbyStatusResponse start = epoch.status();
        boolean loading = start.getState().getMode() == Mode.LOADING;
        Position from =
                loading ? Position.getDefaultInstance() : PastEvents.position(target, start);
        try (var relay = new Relay(source, from, loading ? null : start, work, status)) {
            if (loading) {
                log.log("taking a snapshot of " + source);
            }
            long revision = loading ? FirstCopy.load(relay, epoch, log) : start.getRevision();
            long markMillis = epoch.status().getState().getMarkUnixMillis();
            log.log("following %s from revision %d".formatted(source, revision));
            while (true) {
                relay.poll(
                        Epoch.PERIOD_MILLIS,
                        step -> {
                            epoch.primaryIsAt(relay.sourceRevision());
                            if (isAfter(step, revision)) {
                                epoch.send(step);
                            } else {
                                epoch.sendLeases(step);
                            }
                        });
                epoch.check();
                if (epoch.lacksIndexes() && !hasMissedIndexes) {
                    hasMissedIndexes = true;
                    log.log(
                            "the standby gets the indexes of the source only after metastore upgrade finish there");
                }
                if (epoch.status().getState().getMarkUnixMillis() != markMillis) {
                    breaks = 0;
                }
            }
        }
    }

    /** The marks of a revision come after its events. The last step of those may be empty. */
    private static boolean isAfter(Changes step, long revision) {
        return step.getRevision() > revision
                || (step.getRevision() == revision && step.getEventsCount() == 0);
    }

    private boolean fillGap(Epoch epoch) throws FeedBreak, IOException {
        Location location = backup.open();
        return location != null
                && BackupGap.fill(location, epoch, PastEvents.position(target, epoch.flush()));
    }
}
