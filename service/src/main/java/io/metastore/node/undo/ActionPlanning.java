package io.metastore.node.undo;

import com.google.protobuf.ByteString;
import io.metastore.node.access.Caller;
import io.metastore.undo.actions.Action;
import io.metastore.undo.actions.ActionSearch;
import io.metastore.undo.actions.Choice;
import io.metastore.undo.actions.Reversal;
import io.metastore.undo.kubectl.ObjectName;
import io.metastore.undo.plan.Answers;
import io.metastore.undo.plan.Permits;
import io.metastore.undo.plan.Plan;
import io.metastore.undo.plan.Planner;
import io.metastore.undo.store.Store;
import io.metastore.undo.store.StoreKeys;
import io.metastore.undo.versions.ChangeLog;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Takes back one action.
 *
 * @param prefix some keys around it; null to look them up, which needs the permission to read all
 *     keys
 * @param last 0, or the last revision that it must have
 * @param seen as in {@link MomentPlanning}
 */
public record ActionPlanning(
        @Nullable ByteString prefix,
        long name,
        long last,
        long seen,
        Answers answers,
        Permits permits)
        implements Planning {

    static ActionSearch searchOf(ByteString prefix, Planner.Setting setting) {
        return new ActionSearch(
                new ChangeLog(setting.store(), null),
                prefix,
                ObjectName.USUAL_PREFIX,
                setting.workspace());
    }

    @Override
    public Planned plan(Planner.Setting setting, Caller caller) {
        Store store = setting.store();
        ActionSearch search =
                searchOf(prefix == null ? ActionSearch.folderOf(store, name) : prefix, setting);
        ActionSearch.Listing found = search.named(Map.of(name, last), /* housekeeping= */ false);
        if (found.wanted().stream().anyMatch(Action::unfinished)) {
            throw new UndoRefusedException("Helm has not finished this action; wait until it has");
        }
        long compared = seen == 0 ? found.coverage().reached() : seen;
        Reversal reversal = search.reversalOf(Choice.of(found.wanted(), answers), name);
        Plan plan =
                reversal.plan(
                        setting,
                        new StoreKeys(store, reversal.revisionBefore()),
                        new StoreKeys(store, compared),
                        answers.without());
        boolean forbidden =
                plan.changes().stream()
                        .anyMatch(change -> !Planning.mayWrite(caller, change.key()));
        var around =
                new Around(
                        answers.open(Choice.questionsOf(found.wanted())),
                        reversal.removals(),
                        found.beside().stream().limit(PlanSummary.SHOWN_MAX).toList());
        return new Planned(
                plan,
                reversal.revisionBefore(),
                compared,
                false,
                forbidden,
                Optional.empty(),
                around);
    }
}
