package io.metastore.node.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.undo.objects.Advice;
import io.metastore.undo.objects.Conflict;
import io.metastore.undo.plan.Change;
import io.metastore.undo.plan.Plan;
import io.metastore.undo.plan.RestoreCount;
import io.metastore.undo.store.Difference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The beginning of a plan, which outlives its file.
 *
 * @param changes deletions first
 * @param earlier for the living objects among them and among those left out, the revision of the
 *     version that each returns to
 * @param marked an object that comes back although Kubernetes was deleting it
 */
public record PlanSummary(
        long revision,
        long seen,
        boolean passedOver,
        RestoreCount count,
        List<Change> changes,
        Map<ByteString, Long> earlier,
        List<Plan.LeftOut> leftOut,
        Map<Conflict.Kind, Long> conflicts,
        List<Plan.LeftAlone> leftAlone,
        Map<Plan.LeftAlone.Reason, Long> leases,
        List<Advice> advice,
        Optional<ByteString> marked,
        Optional<Plan.Shortage> shortage,
        Planning.Around around) {

    /** The length of its lists. */
    public static final int SHOWN_MAX = 100;

    static PlanSummary of(Planning.Planned planned) {
        Plan plan = planned.plan();
        Predicate<Change> deletes = change -> change.type() == Change.Type.DELETED;
        List<Change> changes = new ArrayList<>();
        plan.changes().stream()
                .filter(deletes)
                .limit(Math.min(SHOWN_MAX, plan.count().deleted()))
                .forEach(changes::add);
        Map<ByteString, Long> earlier = new HashMap<>();
        List<Change> all = plan.changes();
        for (int index = 0; index < all.size() && changes.size() < SHOWN_MAX; index++) {
            Change change = all.get(index);
            if (!deletes.test(change)) {
                changes.add(change);
                plan.ofLivingObject(index)
                        .flatMap(Difference::before)
                        .ifPresent(version -> earlier.put(change.key(), version.getModRevision()));
            }
        }
        List<Plan.LeftOut> leftOut = plan.leftOut().stream().limit(SHOWN_MAX).toList();
        for (Plan.LeftOut left : leftOut) {
            plan.ofLivingObject(left)
                    .flatMap(Difference::before)
                    .ifPresent(
                            version -> earlier.put(left.change().key(), version.getModRevision()));
        }
        return new PlanSummary(
                planned.revision(),
                planned.seen(),
                planned.passedOver(),
                plan.count(),
                changes,
                earlier,
                leftOut,
                plan.leftOut().stream()
                        .collect(
                                Collectors.groupingBy(
                                        left -> left.conflict().kind(),
                                        TreeMap::new,
                                        Collectors.counting())),
                plan.leftAlone().stream().limit(SHOWN_MAX).toList(),
                plan.leftAlone().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Plan.LeftAlone::reason, Collectors.counting())),
                plan.advice(),
                plan.marked().map(KeyValue::getKey),
                plan.shortage(),
                planned.around());
    }
}
