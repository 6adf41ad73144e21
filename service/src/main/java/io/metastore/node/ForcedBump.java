package io.metastore.node;

import io.metastore.api.TenantPhase;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.command.Command;
import io.metastore.command.ModeChange;
import io.metastore.command.StandbyOutcome;
import io.metastore.level.Level;
import io.metastore.log.LogLine;
import io.metastore.node.replication.Proposals;
import io.metastore.node.runtime.NodeEnvironment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Raises and compacts the revisions of a forced member before it serves ({@code
 * --force-new-cluster-bump}). Clients may have seen revisions that it lacks, and a watcher would
 * skip the new writes that get them.
 *
 * <p>The forced promotion of a standby has this effect, so the log needs no new command. Each
 * tenant yields and is promoted by force. Then it yields again and resumes, which erases the record
 * of the promotion. The name of its supposed primary tells how far it has come, so any later start
 * finishes an interrupted bump. Runs on the timer.
 */
final class ForcedBump {
    /** How far the bump of a tenant has come. */
    enum Step {
        RAISING("(raising its revision)"),
        RAISED("(has raised its revision)");

        private final String stored;

        Step(String stored) {
            this.stored = stored;
        }

        /** The step as it is stored in place of the primary's name. It must never change. */
        String stored() {
            return stored;
        }

        boolean isOf(StandbyState state) {
            return state.getPrimary().equals(stored);
        }
    }

    private final Proposals proposals;
    private final NodeEnvironment environment;

    ForcedBump(Proposals proposals, NodeEnvironment environment) {
        this.proposals = proposals;
        this.environment = environment;
    }

    /**
     * The member must have applied its whole log. After a failure, this can be called again.
     *
     * @param requested false to finish only what an earlier start has begun
     */
    CompletionStage<?> run(List<Tenant> tenants, boolean requested) {
        CompletionStage<?> all = CompletableFuture.completedFuture(null);
        for (Tenant tenant : tenants) {
            StandbyState state = tenant.stores.standby().committed();
            // A standby has the revisions of its primary, which are not lost.
            if (isUnderWay(state) || (requested && state.getMode() == Mode.PRIMARY)) {
                String obstacle = obstacle(tenant);
                if (obstacle.isEmpty()) {
                    all = all.thenCompose(done -> advance(tenant, state));
                } else {
                    String text =
                            "cannot raise the revision of the tenant %s, because %s; restart its clients that watch or cache";
                    environment
                            .events()
                            .happened(LogLine.warn(text.formatted(tenant.name(), obstacle)));
                }
            }
        }
        return all;
    }

    private static boolean isUnderWay(StandbyState state) {
        return Step.RAISING.isOf(state) || Step.RAISED.isOf(state);
    }

    private static String obstacle(Tenant tenant) {
        if (!tenant.stores.level().isAtLeast(Level.STANDBY)) {
            return "the cluster is below level " + Level.STANDBY.number();
        }
        // The last steps of a move need the record of the tenant's promotion.
        return tenant.phase() == TenantPhase.ARRIVED ? "its move has not finished" : "";
    }

    private CompletionStage<Void> advance(Tenant tenant, StandbyState state) {
        var change =
                ModeChange.newBuilder()
                        .setRequest(next(state).setExpectedEpoch(state.getEpoch()))
                        .setEpoch(environment.randomLongs().getAsLong() | 1);
        var command = Command.newBuilder().setTenant(tenant.number()).setModeChange(change);
        return proposals
                .submitOwn(command, environment.timer())
                .thenCompose(outcome -> applied(tenant, (StandbyOutcome) outcome));
    }

    private static ChangeModeRequest.Builder next(StandbyState state) {
        var request = ChangeModeRequest.newBuilder();
        boolean raising = Step.RAISING.isOf(state);
        return state.getMode() == Mode.PRIMARY
                ? request.setAction(Action.YIELD)
                        .setPrimary((raising ? Step.RAISED : Step.RAISING).stored())
                : request.setAction(raising ? Action.FORCE_PROMOTE : Action.RESUME);
    }

    private CompletionStage<Void> applied(Tenant tenant, StandbyOutcome outcome) {
        if (!outcome.getRejection().isEmpty()) {
            // A step that had timed out has taken effect meanwhile.
            return CompletableFuture.failedStage(new IllegalStateException(outcome.getRejection()));
        }
        StandbyStatusResponse now = outcome.getStatus();
        if (isUnderWay(now.getState())) {
            return advance(tenant, now.getState());
        }
        String text = "raised the revision of the tenant %s to %d, so that watchers start over";
        environment
                .events()
                .happened(LogLine.info(text.formatted(tenant.name(), now.getRevision())));
        return CompletableFuture.completedFuture(null);
    }
}
