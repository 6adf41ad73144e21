package io.metastore.node;

import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.command.Command;
import io.metastore.command.ModeChange;
import io.metastore.command.StandbyOutcome;
import io.metastore.node.replication.Proposals;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.Stages;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finishes a {@code --force-new-cluster-bump} that release 0.7.0 has left half done in the stored
 * data. It let each tenant yield and promoted it by force. Then the tenant yielded again and
 * resumed, which erased the record of the promotion. The name of its supposed primary tells how far
 * it has come. Runs on the timer.
 */
final class InterruptedBump {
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

    InterruptedBump(Proposals proposals, NodeEnvironment environment) {
        this.proposals = proposals;
        this.environment = environment;
    }

    /** The member must have applied its whole log. After a failure, this can be called again. */
    CompletionStage<?> finish(List<Tenant> tenants) {
        return Stages.ofEach(
                tenants, tenant -> advance(tenant, tenant.stores.standby().committed()));
    }

    private static boolean isUnderWay(StandbyState state) {
        return Step.RAISING.isOf(state) || Step.RAISED.isOf(state);
    }

    private CompletionStage<Void> advance(Tenant tenant, StandbyState state) {
        if (!isUnderWay(state)) {
            return CompletableFuture.completedStage(null);
        }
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
        return state.getMode() == Mode.PRIMARY
                ? request.setAction(Action.YIELD).setPrimary(Step.RAISED.stored())
                : request.setAction(
                        Step.RAISING.isOf(state) ? Action.FORCE_PROMOTE : Action.RESUME);
    }

    private CompletionStage<Void> applied(Tenant tenant, StandbyOutcome outcome) {
        if (!outcome.getRejection().isEmpty()) {
            // A step that had timed out has taken effect meanwhile.
            return CompletableFuture.failedStage(new IllegalStateException(outcome.getRejection()));
        }
        return advance(tenant, outcome.getStatus().getState());
    }
}
