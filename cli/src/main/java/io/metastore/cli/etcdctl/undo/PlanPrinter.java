package io.metastore.cli.etcdctl.undo;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.objects.ObjectDiff;
import io.metastore.cli.output.GoQuote;
import io.metastore.cli.output.LineAnswer;
import io.metastore.text.ControlCharacters;
import io.metastore.undo.actions.Removal;
import io.metastore.undo.kubectl.ObjectContent;
import io.metastore.undo.objects.Advice;
import io.metastore.undo.objects.Conflict;
import io.metastore.undo.plan.Change;
import io.metastore.undo.plan.Plan;
import io.metastore.undo.plan.RestoreCount;
import io.metastore.undo.store.Difference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Shows a plan, and says which flags change it. */
public record PlanPrinter(Invocation call, Plan plan) {

    /** So many keys whose leases have ended are named. */
    private static final int NAMED_MAX = 10;

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** So that "Action 9" comes before "Action 10". */
    private static final Comparator<String> IN_ORDER_OF_NUMBERS =
            Comparator.comparing(
                    text ->
                            NUMBER.matcher(text)
                                    .replaceFirst(
                                            number -> Strings.padStart(number.group(), 19, '0')));

    /**
     * Prints a line for each key that is written.
     *
     * @param headings keys with the same one are listed together, below it
     */
    public void showChanges(Function<ByteString, String> headings) {
        if (plan.count().deleted() > 0) {
            call.terminal()
                    .alert(
                            "This deletes %s that did not exist then."
                                    .formatted(RestoreCount.keys(plan.count().deleted())));
        }
        List<Change> changes = plan.changes();
        Map<String, List<Integer>> groups = new TreeMap<>(IN_ORDER_OF_NUMBERS);
        for (int i = 0; i < changes.size(); i++) {
            String heading = headings.apply(changes.get(i).key());
            if (heading.isEmpty()) {
                show(changes.get(i), i);
            } else {
                groups.computeIfAbsent(heading, _ -> new ArrayList<>()).add(i);
            }
        }
        groups.forEach(
                (heading, indexes) -> {
                    call.note(heading);
                    indexes.forEach(i -> show(changes.get(i), i));
                });
    }

    private void show(Change change, int index) {
        print(call, line(change.key(), change.type()));
        plan.ofLivingObject(index).ifPresent(this::showDifference);
    }

    /** Scripts read the keys, so the difference of an object goes to standard error. */
    private void showDifference(Difference pair) {
        if (!call.output().isSimple()) {
            return;
        }
        ObjectContent now = ObjectContent.of(pair.after().orElseThrow().getValue());
        ObjectContent then = ObjectContent.of(pair.before().orElseThrow().getValue());
        if (!now.json().isEmpty() && !then.json().isEmpty()) {
            ObjectDiff.of(now, then, /* showSecrets= */ false)
                    .forEach(text -> call.note("    " + ControlCharacters.escaped(text)));
        }
    }

    /** Names what an action has created and only Kubernetes may delete. */
    void showRemovals(List<Removal> removals) {
        for (Removal removal : removals) {
            if (call.output().isJson()) {
                call.print(
                        new LineAnswer(
                                "",
                                ByteString.EMPTY,
                                Map.of(
                                        "type",
                                        "removal",
                                        "key",
                                        removal.object().key(),
                                        "command",
                                        removal.command(),
                                        "destroys",
                                        removal.destroys())));
            }
            call.note(
                    ControlCharacters.escaped(
                            "%s stays, because only Kubernetes can clean up after it. kubectl delete, which is printed at the end, %s."
                                    .formatted(removal.object().text(), removal.destroys())));
        }
    }

    void remindOfRemovals(List<Removal> removals) {
        if (!removals.isEmpty()) {
            call.terminal().alert("To remove the rest of what was created, run:");
        }
        removals.forEach(
                removal ->
                        call.note(
                                ControlCharacters.escaped(
                                        removal.command() + "  # " + removal.destroys())));
    }

    public static LineAnswer line(ByteString key, Change.Type type) {
        String sign =
                switch (type) {
                    case ADDED -> "+ ";
                    case CHANGED -> "~ ";
                    case DELETED -> "- ";
                };
        return new LineAnswer(
                sign, key, Map.of("key", key, "type", type.name().toLowerCase(Locale.ROOT)));
    }

    public void showLeftAlone() {
        List<ByteString> held = leftAlone(Plan.LeftAlone.Reason.HELD);
        if (!held.isEmpty()) {
            noteHeld(call, held.size(), held.get(0));
        }
        List<ByteString> ended = leftAlone(Plan.LeftAlone.Reason.LEASE_ENDED);
        for (ByteString key : Iterables.limit(ended, NAMED_MAX)) {
            call.note(
                    "%s is left out, because its lease has ended; --ended-leases brings it back"
                            .formatted(GoQuote.of(key)));
        }
        if (ended.size() > NAMED_MAX) {
            call.note("So are %d more.".formatted(ended.size() - NAMED_MAX));
        }
    }

    public static void noteHeld(Invocation call, long count, ByteString first) {
        call.note(
                "Left alone, because programs may hold them as locks: %s with a lease, such as %s. --leased-keys changes them too."
                        .formatted(RestoreCount.keys(count), GoQuote.of(first)));
    }

    private List<ByteString> leftAlone(Plan.LeftAlone.Reason reason) {
        return plan.leftAlone().stream()
                .filter(one -> one.reason() == reason)
                .map(Plan.LeftAlone::key)
                .toList();
    }

    /** Prints the conflicts and the advice. */
    public void showWarnings() {
        for (Plan.LeftOut left : plan.leftOut()) {
            ByteString key = left.change().key();
            String kind = left.conflict().kind().toString();
            String reason = left.conflict().reason();
            print(
                    call,
                    new LineAnswer(
                            "! ",
                            key.concat(
                                    ByteString.copyFromUtf8(" (%s: %s)".formatted(kind, reason))),
                            Map.of(
                                    "key",
                                    key,
                                    "type",
                                    "leftOut",
                                    "conflict",
                                    kind,
                                    "reason",
                                    reason)));
            plan.ofLivingObject(left).ifPresent(this::showDifference);
        }
        plan.leftOut().stream()
                .map(left -> left.conflict().kind())
                .distinct()
                .forEach(kind -> call.terminal().alert(advice(kind)));
        for (Advice advice : plan.advice()) {
            if (call.output().isJson()) {
                call.print(
                        new LineAnswer("", ByteString.EMPTY, new LinkedHashMap<>(advice.fields())));
            }
            call.note(
                    advice.isRestart()
                            ? "Afterwards, Kubernetes' controller manager must start anew. The last line says how."
                            : advice.text());
        }
    }

    /** Prints the last line of the command. */
    public void remindOfRestart() {
        plan.advice().stream()
                .filter(Advice::isRestart)
                .forEach(advice -> call.terminal().alert(advice.text()));
    }

    /** An import accepts every format, but a line has only two. */
    public static void print(Invocation call, LineAnswer line) {
        if (call.output().isSimple() || call.output().isJson()) {
            call.print(line);
        } else {
            call.output().line(line.before() + line.name().toStringUtf8());
        }
    }

    private static String advice(Conflict.Kind kind) {
        return switch (kind) {
            case RECREATED ->
                    "Objects that were created again stay as they are. To replace or delete them, add --override recreated.";
            case VOLUME ->
                    "Living claims and volumes stay as they are. --override volume changes them, and Kubernetes may then erase each volume without the policy Retain.";
            case ADDRESS ->
                    "A service is left out if its address or node port may be in use. If this command frees that by deleting or changing the other service, run it again afterwards. Otherwise create the service anew, or delete the other one and run this again. The same holds for a resource claim and its device, and for a node and its range of addresses. With --override address, both have the same one.";
            case ENCRYPTION ->
                    "A value that the API server cannot decrypt keeps it from becoming ready. Make sure that its --encryption-provider-config has that key, or identity for plain values. Then add --override encryption.";
            case OWNER ->
                    "Kubernetes deletes an object whose owners are missing. Resolve their conflicts. An owner that is not listed may have been created again. To replace it, use import --overwrite --override recreated, or undo --override recreated without --only-deleted; both can change other keys too. --override owner writes the object without its owner.";
            case VERSION ->
                    "An object of a version that its definition lacks breaks the lists of its kind. Bring back the definition or add the version to it, and run this command again. --override version writes the keys anyway.";
            case STATUS ->
                    "A controller whose status goes back may do its work again, such as a job that has run. Set such an object back with kubectl, which keeps its status. --override status writes the whole earlier value.";
            case CHANGED ->
                    "What somebody else has changed since stays as it is, and no fields are merged. history shows those changes. --override changed discards them, and makes the difference that is shown below an object.";
            case CONTROLLERS ->
                    "Kubernetes' controllers would replace or delete what comes back too late. Bring back an owner together with its claims, as undo --namespace NAME --before TIME --only-deleted does. If these are encrypted, stop kube-controller-manager, wait 30 seconds, and run this command again; with kubeadm, move its file out of /etc/kubernetes/manifests on each node of the control plane. --override controllers writes the objects anyway.";
        };
    }
}
