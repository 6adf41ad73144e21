package io.metastore.operator.reconcile;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.metastore.operator.api.UpgradeFinish;
import io.metastore.operator.manifest.OwnClients;
import io.metastore.operator.plan.Decision;
import io.metastore.operator.plan.ImageVerdict;
import io.metastore.operator.reconcile.backup.BackupState;
import io.metastore.operator.reconcile.cluster.ImageChoice;
import io.metastore.operator.reconcile.cluster.Levels;
import io.metastore.operator.reconcile.cluster.Outcome;
import io.metastore.operator.reconcile.cluster.Separation;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the conditions of a status. Transition times change only when a condition changes. */
public final class Conditions {
    public static final String AVAILABLE = "Available";
    public static final String PROGRESSING = "Progressing";
    public static final String DEGRADED = "Degraded";

    private final Clock clock;
    private final List<Condition> before;
    private final @Nullable Long generation;

    public Conditions(Clock clock, @Nullable List<Condition> before, @Nullable Long generation) {
        this.clock = clock;
        this.before = before == null ? List.of() : before;
        this.generation = generation;
    }

    public List<Condition> of(Outcome outcome, boolean quorum) {
        boolean corrupt = outcome.reason().equals(Decision.Reason.Corrupt.name());
        boolean available = quorum && !corrupt;
        String fine =
                outcome.isSettled() ? outcome.text() : "a majority of the members is available";
        return List.of(
                condition(
                        AVAILABLE,
                        available,
                        available ? "QuorumServes" : corrupt ? outcome.reason() : "NoQuorum",
                        available ? fine : outcome.text()),
                condition(PROGRESSING, outcome.progresses(), outcome.reason(), outcome.text()),
                condition(
                        DEGRADED,
                        outcome.isDegraded(),
                        outcome.isDegraded() ? outcome.reason() : "AsWanted",
                        outcome.isDegraded() ? outcome.text() : ""));
    }

    public Condition of(Levels levels, UpgradeFinish finish) {
        return condition(
                Levels.CONDITION, levels.isFinished(), levels.reason(), levels.message(finish));
    }

    public Condition of(ImageVerdict image) {
        String status =
                switch (image.stage()) {
                    case Accepted -> "True";
                    case Checking -> "Unknown";
                    case Rejected -> "False";
                };
        return condition(ImageChoice.CONDITION, status, image.stage().name(), image.text());
    }

    public Condition of(Finding finding) {
        return condition(finding.type(), finding.status(), finding.reason(), finding.message());
    }

    public Condition of(Separation separation) {
        return condition(
                OwnClients.CONDITION,
                separation.status(),
                separation.reason(),
                separation.message());
    }

    public Condition of(BackupState.Continuous backup) {
        return condition(
                BackupState.CONDITION, backup.current(), backup.reason(), backup.message());
    }

    private Condition condition(String type, boolean holds, String reason, String message) {
        return condition(type, holds ? "True" : "False", reason, message);
    }

    private Condition condition(String type, String status, String reason, String message) {
        String since =
                find(before, type)
                        .filter(condition -> status.equals(condition.getStatus()))
                        .map(Condition::getLastTransitionTime)
                        .orElseGet(
                                () -> clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        return new ConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withObservedGeneration(generation)
                .withLastTransitionTime(since)
                .build();
    }

    public static Optional<Condition> find(@Nullable List<Condition> conditions, String type) {
        return conditions == null
                ? Optional.empty()
                : conditions.stream().filter(c -> type.equals(c.getType())).findFirst();
    }
}
