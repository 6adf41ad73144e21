package io.metastore.cli.tool.standby;

import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ExitCode;
import io.metastore.copy.Site;
import io.metastore.copy.feed.FeedBreak;
import io.metastore.copy.follower.Epoch;
import io.metastore.copy.follower.ImportSender;
import io.metastore.copy.follower.LastChanges;
import io.metastore.text.ExplainedFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Hands the writes from the source to its standby. It takes over from the follower, closes the
 * fence, copies the rest, and promotes the target in the epoch that it began before it closed the
 * fence. It has no state of its own, so it can be repeated after a kill (ADR 0060).
 */
final class Switch {
    /** The exit code when neither cluster takes writes. */
    static final int BLOCKED = 3;

    private static final long RETRY_MILLIS = 100;

    /** The switch is not to be tried again. */
    static final class GivenUp extends RuntimeException {
        private static final long serialVersionUID = 1L;

        GivenUp(String reason) {
            super(reason);
        }
    }

    /** The switch can be neither finished nor undone without a person. */
    static final class Undecided extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Undecided(String reason) {
            super(reason);
        }
    }

    private final Sites sites;
    private final long sourceId;
    private final long cancellations;
    private final Fence fence;
    private final Console console;
    private long deadlineNanos;
    private long pausedNanos;
    private boolean paused;
    private String lastFailure = "the standby is still behind";

    /**
     * @param target its state when the command began
     */
    Switch(Sites sites, StandbyState target, Fence fence, Console console) {
        this.sites = sites;
        this.sourceId = target.getPrimaryClusterId();
        this.cancellations = target.getCancellations();
        this.fence = fence;
        this.console = console;
    }

    /** Returns the exit code. */
    int run(Duration timeout, Path work) {
        deadlineNanos = System.nanoTime() + timeout.toNanos();
        try {
            while (true) {
                try {
                    return switched(attempt(timeout, work));
                } catch (ExplainedFailure | ImportSender.Displaced | IOException e) {
                    lastFailure = String.valueOf(e.getMessage());
                    checkTime();
                    sites.source().host().sleep(RETRY_MILLIS);
                }
            }
        } catch (GivenUp | FeedBreak | Epoch.Rejected e) {
            console.error("the %s has failed: %s".formatted(name(), e.getMessage()));
            return undo(ExitCode.FAILURE);
        }
    }

    private StandbyStatusResponse attempt(Duration timeout, Path work)
            throws FeedBreak, IOException {
        StandbyStatusResponse seen = sites.target().status();
        if (isPromoted(seen.getState(), sourceId)) {
            return seen;
        }
        requireStandby(seen.getState());
        if (seen.getState().getCancellations() != cancellations) {
            throw new GivenUp("another command has aborted it");
        }
        if (fence instanceof AlarmFence etcd && etcd.hasStoppedSealed(seen.getState())) {
            return promote(seen);
        }
        try (var copy = new LastChanges(sites.source(), sites.target(), seen, work)) {
            copy.open();
            // The slow parts come before the pause: connections, the list of leases, the users.
            copy.catchUp(this::checkTime);
            fence.prepare(copy, this::checkTime);
            if (!paused) {
                paused = true;
                pausedNanos = System.nanoTime();
                deadlineNanos = pausedNanos + timeout.toNanos();
            }
            fence.close();
            return promote(fence.awaitEnd(copy, this::checkTime));
        }
    }

    /** Whether a switch from this source has been completed. */
    static boolean isPromoted(StandbyState target, long sourceId) {
        return target.hasPromotion()
                && !target.getPromotion().getForced()
                && target.getPrimaryClusterId() == sourceId;
    }

    private void requireStandby(StandbyState target) {
        if (target.getMode() != Mode.STANDBY
                || target.getYielded()
                || target.getPrimaryClusterId() != sourceId) {
            throw new GivenUp(
                    "%s is no longer a standby of %s".formatted(sites.target(), sites.source()));
        }
    }

    private StandbyStatusResponse promote(StandbyStatusResponse all) {
        return sites.target()
                .changeMode(Site.change(Action.PROMOTE, all).setRevision(all.getRevision()));
    }

    private String name() {
        return fence.isAnnounced() ? "switch" : "move";
    }

    private void checkTime() {
        if (System.nanoTime() - fence.waitedNanos() - deadlineNanos > 0) {
            throw new GivenUp("--timeout has passed: " + lastFailure);
        }
    }

    private int switched(StandbyStatusResponse target) {
        if (!fence.isAnnounced()) {
            return ExitCode.OK;
        }
        String pause =
                paused
                        ? " Writes paused for %d ms."
                                .formatted((System.nanoTime() - pausedNanos) / 1_000_000)
                        : "";
        console.print(
                "Switched: %s is the primary, at revision %d.%s\nMove the clients there, and close their connections to %s.\n"
                        .formatted(sites.target(), target.getRevision(), pause, sites.source()));
        if (fence instanceof ModeFence) {
            console.print(
                    "To be able to switch back:\n  metastore standby follow --from %s --endpoints %s%s\n"
                            .formatted(sites.target(), sites.source(), sites.tenantsReversed()));
        }
        return ExitCode.OK;
    }

    /**
     * Lets the source take writes again, unless the target may be a primary. Returns the exit code.
     */
    int undo(int undone) {
        try {
            fence.open(
                    () -> {
                        StandbyStatusResponse target = sites.target().status();
                        requireStandby(target.getState());
                        sites.target().changeMode(Site.change(Action.CANCEL, target));
                    });
        } catch (ExplainedFailure | GivenUp e) {
            console.error(
                    "cannot undo the %s: %s\nWrites may be blocked. Repeat the command to finish it, or add --abort to undo it."
                            .formatted(name(), e.getMessage()));
            return BLOCKED;
        }
        if (fence.isAnnounced()) {
            console.print(
                    "%s takes writes, and %s is its standby.\n"
                            .formatted(sites.source(), sites.target()));
        }
        return undone;
    }
}
