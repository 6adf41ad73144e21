package io.metastore.cli.tool.standby;

import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.feed.FeedBreak;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Keeps a standby equal to its source, through all failures that can pass. Used by one thread. */
final class Follower {
    /** The exit code when the standby cannot go on. */
    static final int BROKEN = 3;

    private static final long RETRY_MILLIS = 250;

    /** Another follower that has been silent for so long is gone. */
    private static final long TAKE_OVER_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A compaction at the wrong moment can look like a break, but only once. */
    private static final int BREAKS_MAX = 3;

    /** Fills a gap from a backup. */
    @FunctionalInterface
    interface Backup {
        /** Returns whether the standby has come further. */
        boolean fill(Epoch epoch) throws InterruptedException;
    }

    /** The target can never become the standby of this source. */
    private static final class WrongTarget extends Exception {
        private static final long serialVersionUID = 1L;

        WrongTarget(String reason) {
            super(reason);
        }
    }

    private final Sites sites;
    private final Backup backup;
    private final Path work;
    private final FollowerStatus status;
    private long ownEpoch;
    private StandbyState other = StandbyState.getDefaultInstance();
    private long otherNanos;
    private boolean wasStandby;
    private boolean standsBy;
    private boolean hasReachedSource;
    private int breaks;

    Follower(Sites sites, Backup backup, Path work, FollowerStatus status) {
        this.sites = sites;
        this.backup = backup;
        this.work = work;
        this.status = status;
    }

    /** Returns an exit code when there is nothing left to do. */
    int run() throws InterruptedException {
        while (true) {
            try {
                StandbyStatusResponse seen = sites.target().statusUnlessEtcd();
                if (seen == null) {
                    throw new WrongTarget(
                            sites.target()
                                    + " is etcd, which cannot be a standby. --from names the source, and --endpoints the standby");
                }
                if (seen.getImportBytesMax() == 0) {
                    throw new WrongTarget(
                            sites.target()
                                    + " cannot be a standby yet. Upgrade it, and run metastore upgrade finish");
                }
                status.seen(seen);
                boolean primary = seen.getState().getMode() == Mode.PRIMARY;
                if (primary && wasStandby) {
                    status.log.log(sites.target() + " is the primary now");
                    return ExitCode.OK;
                }
                wasStandby = !primary;
                if (isFree(seen.getState()) && !follow(seen)) {
                    return BROKEN;
                }
                if (standsBy && !hasReachedSource) {
                    // Wrong flags must not show only when the other follower is gone.
                    var unused = sites.source().memberStatus();
                    hasReachedSource = true;
                }
            } catch (WrongTarget e) {
                throw new ToolFailure(String.valueOf(e.getMessage()), e);
            } catch (ImportSender.Displaced e) {
                ownEpoch = 0;
            } catch (ToolFailure | IOException | UncheckedIOException e) {
                status.log.failed("follow", e);
            } finally {
                status.importing = false;
            }
            Thread.sleep(RETRY_MILLIS);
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
                status.log.log("another follower or a switch imports; standing by");
            }
            other = state;
            otherNanos = System.nanoTime();
        }
        return System.nanoTime() - otherNanos > TAKE_OVER_NANOS;
    }

    /** Runs one epoch. Returns false if no further one can succeed. */
    private boolean follow(StandbyStatusResponse seen)
            throws WrongTarget, IOException, InterruptedException {
        long sourceId = checkedSource(seen);
        try (var epoch = new Epoch(sites, sourceId, seen, work)) {
            ownEpoch = epoch.status().getState().getEpoch();
            wasStandby = true;
            standsBy = false;
            status.importing = true;
            String obstacle = importAll(epoch);
            if (obstacle.isEmpty()) {
                return true;
            }
            if (++breaks < BREAKS_MAX) {
                status.log.log("trying again, in case this passes: " + obstacle);
                return true;
            }
            status.log.log("cannot follow any more: " + obstacle);
            sites.target()
                    .changeMode(
                            Epoch.follow(sites, sourceId, epoch.status()).setObstacle(obstacle));
            return false;
        }
    }

    /** Returns why it cannot go on, or nothing if a backup has helped. */
    private String importAll(Epoch epoch) throws IOException, InterruptedException {
        String remedy =
                ". The standby keeps what it has. To follow again, start it with empty data directories";
        try {
            if (epoch.status().getState().getMode() == Mode.LOADING) {
                new FirstCopy(sites, work, status).run(epoch);
            }
            epoch.open(sites.source().connection().channel());
            StandbyState start = epoch.status().getState();
            status.log.log(
                    "following %s from revision %d"
                            .formatted(sites.source(), epoch.status().getRevision()));
            while (true) {
                epoch.poll();
                status.seen(epoch.status());
                if (epoch.status().getState().getMarkUnixMillis() != start.getMarkUnixMillis()) {
                    breaks = 0;
                }
            }
        } catch (Epoch.Rejected e) {
            return e.getMessage() + remedy;
        } catch (FeedBreak e) {
            if (e.otherHistory) {
                return "the source has another history: " + e.getMessage() + remedy;
            }
            return fillGap(
                    epoch,
                    e.getMessage()
                            + remedy
                            + ", or name a continuous backup that has the rest with --backup");
        }
    }

    private String fillGap(Epoch epoch, String gap) throws InterruptedException {
        try {
            if (!backup.fill(epoch)) {
                return gap;
            }
        } catch (Epoch.Rejected e) {
            return "the backup does not fit: " + e.getMessage();
        }
        breaks = 0;
        status.log.log(
                "the backup has filled a gap up to revision " + epoch.status().getRevision());
        return "";
    }

    /** Returns the ID of the source, if it is a primary that the target may follow. */
    private long checkedSource(StandbyStatusResponse target) throws WrongTarget {
        StandbyState state = target.getState();
        if (state.getMode() == Mode.PRIMARY
                && (state.getEpoch() != 0 || target.getRevision() > 1)) {
            throw new WrongTarget(
                    sites.target()
                            + " is a primary that has been used. Only an empty cluster can become a standby. Before you empty an old primary, run metastore standby lost");
        }
        long id = sites.source().memberStatus().getHeader().getClusterId();
        if (id == target.getClusterId()) {
            throw new WrongTarget(
                    "--from and --endpoints have the same cluster ID. If they are two clusters, create the standby with another --initial-cluster-token");
        }
        StandbyState source =
                Objects.requireNonNullElse(
                                sites.source().statusUnlessEtcd(),
                                StandbyStatusResponse.getDefaultInstance())
                        .getState();
        if (source.getMode() != Mode.PRIMARY) {
            throw new ToolFailure(
                    "%s is a standby; the primary is %s"
                            .formatted(sites.source(), source.getPrimary()));
        }
        // After a switch, further standbys may follow the successor of their primary.
        boolean known =
                id == state.getPrimaryClusterId()
                        || (source.hasPromotion()
                                && !source.getPromotion().getForced()
                                && source.getPrimaryClusterId() == state.getPrimaryClusterId());
        if (state.getMode() == Mode.STANDBY && !known) {
            throw new WrongTarget(
                    "%s is the standby of another cluster, %s"
                            .formatted(sites.target(), state.getPrimary()));
        }
        return id;
    }
}
