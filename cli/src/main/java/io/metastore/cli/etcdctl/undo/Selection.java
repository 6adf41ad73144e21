package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.output.LineAnswer;
import io.metastore.undo.objects.Advice;
import io.metastore.undo.objects.Conflict;
import io.metastore.undo.objects.Handling;
import io.metastore.undo.objects.RunningControllers;
import io.metastore.undo.objects.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sorts the keys of an undo or an import into steps, conflicts and owner references to add, and
 * collects the advice that goes with them. Used once.
 */
final class Selection {
    /** In the order of their keys. */
    final List<Step> steps = new ArrayList<>();

    final Conflicts conflicts;
    final OwnerLinks links;
    private final Invocation call;
    private final RunningControllers controllers;
    private final Set<Advice> adviceOfKept = new HashSet<>();

    /**
     * @param planned whether a key comes back if its object is lost
     */
    Selection(
            Invocation call,
            Past past,
            History history,
            Predicate<String> planned,
            Predicate<Conflict> tolerated) {
        this.call = call;
        controllers =
                new RunningControllers(
                        new KubernetesObjects(past),
                        new KubernetesObjects(history.at(0)),
                        planned,
                        planned,
                        Instant.now());
        conflicts =
                new Conflicts(call, controllers, history, Conflicts.overridden(call), tolerated);
        links = new OwnerLinks(call);
    }

    /** Adds a change that the user wants, with its place in the plan's file. */
    void add(Difference change, long place) {
        StoredObject then = change.before().map(KubernetesObjects::of).orElse(null);
        StoredObject now = change.after().map(KubernetesObjects::of).orElse(null);
        if (conflicts.admit(change, then, now)) {
            steps.add(
                    Step.of(
                            place,
                            change,
                            then,
                            controllers.handling(change.key().toStringUtf8(), then, now)));
        }
    }

    /** Adds a key that keeps its present value. */
    void keep(Difference pair, PlanFile file) throws IOException {
        StoredObject then = pair.before().map(KubernetesObjects::of).orElse(null);
        if (then == null) {
            return;
        }
        StoredObject now = pair.after().map(KubernetesObjects::of).orElse(null);
        conflicts.skip(then, now);
        if (now == null) {
            return;
        }
        String key = pair.key().toStringUtf8();
        controllers.restartFor(key, then, now).ifPresent(adviceOfKept::add);
        List<Handling.Owner> owners = controllers.unlinkedOwners(key, then, now);
        if (!owners.isEmpty()) {
            links.add(new OwnerLinks.Link(pair.key(), file.add(pair), owners, /* kept= */ true));
        }
    }

    /** Call it after the last key. */
    void finish(PlanFile file) throws IOException {
        conflicts.removeDoomed(steps, file);
        for (Step step : steps) {
            List<Handling.Owner> owners = step.handling().laterOwners();
            if (!owners.isEmpty()) {
                links.add(
                        new OwnerLinks.Link(
                                file.read(step.place()).key(),
                                step.place(),
                                owners,
                                /* kept= */ false));
            }
        }
        links.forgetOwners(conflicts::staysAbsent);
    }

    /** Prints the end of the plan. */
    void show() {
        conflicts.show();
        for (Advice advice : advice()) {
            if (call.output().isJson()) {
                call.print(
                        new LineAnswer("", ByteString.EMPTY, new LinkedHashMap<>(advice.fields())));
            }
            call.note(advice.text());
        }
    }

    /** Prints the last line of the command. */
    void remindOfRestart() {
        advice().stream()
                .filter(Advice::isRestart)
                .forEach(advice -> call.terminal().alert(advice.text()));
    }

    private List<Advice> advice() {
        return Advice.summary(
                Stream.concat(
                        steps.stream().flatMap(step -> step.handling().advice().stream()),
                        adviceOfKept.stream()));
    }
}
