package io.metastore.node.upgrade;

import io.metastore.command.Command;
import io.metastore.command.LevelRaise;
import io.metastore.level.Level;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.state.Stores;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Brings a cluster to {@link Level#OLDEST} before this member serves, so that no service has to
 * know an earlier level. A new log begins at level 0, and old data may be at any level.
 *
 * <p>The raise is an entry of the log, because the logs of stopped members end at different
 * entries, and each must apply the rest at the old level. Nobody is asked first: a program that
 * cannot follow gets no connection. Runs on the timer.
 */
public final class OldestLevel {
    private final Stores stores;
    private final Proposer log;
    private final NodeEnvironment environment;

    public OldestLevel(Stores stores, Proposer log, NodeEnvironment environment) {
        this.stores = stores;
        this.log = log;
        this.environment = environment;
    }

    /** The member must have applied its whole log. After a failure, this can be called again. */
    public CompletionStage<Void> reach() {
        return isReached()
                ? CompletableFuture.completedStage(null)
                : raise().thenRun(
                                () ->
                                        environment
                                                .events()
                                                .happened(
                                                        UpgradeService.reached(
                                                                Level.OLDEST.number())));
    }

    private boolean isReached() {
        return stores.level().isAtLeast(Level.OLDEST);
    }

    private CompletionStage<Void> raise() {
        var raise = LevelRaise.newBuilder().setLevel(Level.OLDEST.number());
        stores.members().members().forEach(member -> raise.addMemberIds(member.getID()));
        // The raise has no effect if a member was added meanwhile.
        return log.submitOwn(Command.newBuilder().setLevelRaise(raise), environment.timer())
                .thenCompose(
                        applied -> isReached() ? CompletableFuture.completedStage(null) : raise());
    }
}
