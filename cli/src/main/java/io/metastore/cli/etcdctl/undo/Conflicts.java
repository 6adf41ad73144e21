package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.output.LineAnswer;
import io.metastore.undo.objects.Conflict;
import io.metastore.undo.objects.RestoreChecks;
import io.metastore.undo.objects.RunningControllers;
import io.metastore.undo.objects.StoredObject;
import io.metastore.undo.plan.AddressGuard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a plan leaves out because they would harm Kubernetes, and its warnings about the
 * others. Used once.
 */
final class Conflicts {
    static final Flag OVERRIDE =
            Flag.text(
                    "override",
                    "Write Kubernetes' objects despite these conflicts: recreated,volume,address,encryption,owner,version,controllers.");

    /** The services that have a conflict by now, and the guard for writing the others. */
    record ServiceCheck(Map<ByteString, Conflict> conflicts, AddressGuard guard) {}

    private record Service(String key, StoredObject then, @Nullable StoredObject now) {}

    private final Invocation call;
    private final History history;

    private final RestoreChecks checks;
    private final Map<ByteString, Conflict> leftOut =
            new TreeMap<>(ByteString.unsignedLexicographicalComparator());
    private final List<Service> services = new ArrayList<>();
    private boolean unreadableOwners;

    Conflicts(
            Invocation call,
            RunningControllers controllers,
            History history,
            Set<Conflict.Kind> overridden,
            Predicate<Conflict> tolerated) {
        this.call = call;
        this.history = history;
        this.checks = new RestoreChecks(controllers, overridden, tolerated);
    }

    static Set<Conflict.Kind> overridden(Invocation call) {
        try {
            return Conflict.Kind.parse(String.join(",", call.arguments().texts(OVERRIDE.name())));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.arguments("--override: " + e.getMessage());
        }
    }

    /** Returns whether the change can be made, and otherwise keeps its conflict. */
    boolean admit(Difference change, @Nullable StoredObject then, @Nullable StoredObject now) {
        String key = change.key().toStringUtf8();
        Optional<Conflict> conflict = checks.check(key, then, now);
        if (conflict.isPresent()) {
            leftOut.put(change.key(), conflict.get());
            return false;
        }
        if (then != null && RestoreChecks.mayHaveAddresses(key)) {
            services.add(new Service(key, then, now));
        }
        // Secrets are often encrypted, but rarely own anything.
        unreadableOwners |=
                then != null && now == null && !then.isReadable() && !key.contains("/secrets/");
        return true;
    }

    /** Records a change that the user does not want. What its object owns may then be an orphan. */
    void skip(StoredObject then, @Nullable StoredObject now) {
        checks.skip(then, now);
    }

    boolean staysAbsent(String uid) {
        return checks.staysAbsent(uid);
    }

    /** Removes the steps that cannot be ordered, and those whose owners are left out. */
    void removeDoomed(List<Step> steps, PlanFile file) throws IOException {
        Optional<Conflict> shared = checks.checkOrder(steps.stream().map(Step::handling).toList());
        if (shared.isPresent()) {
            for (Step step : steps) {
                StoredObject object = step.object();
                if (object != null && step.handling().lost()) {
                    leftOut.put(file.read(step.place()).key(), shared.get());
                    checks.skip(object, null);
                }
            }
            steps.removeIf(step -> step.handling().lost());
        }
        Set<Step> orphans = checks.orphans(steps, Step::object);
        for (Step orphan : orphans) {
            leftOut.put(file.read(orphan.place()).key(), RestoreChecks.ORPHAN);
        }
        steps.removeIf(orphans::contains);
    }

    /** Another service may have taken an address while the user was reading the plan. */
    ServiceCheck requireAddressesStillFree() {
        ServiceCheck check = checkServices();
        if (check.conflicts.isEmpty()) {
            return check;
        }
        Map.Entry<ByteString, Conflict> first = check.conflicts.entrySet().iterator().next();
        throw new CommandFailure(
                "nothing was changed, because %s has a new conflict: %s. Run this command again"
                        .formatted(first.getKey().toStringUtf8(), first.getValue().reason()));
    }

    /** Checks the services of the plan against the present ones. */
    ServiceCheck checkServices() {
        long revision = services.isEmpty() ? 0 : history.currentRevision();
        checks.forgetAddresses();
        Map<ByteString, Conflict> found = new LinkedHashMap<>();
        for (Service service : services) {
            checks.checkAddresses(service.key, service.then, service.now)
                    .ifPresent(
                            conflict -> found.put(ByteString.copyFromUtf8(service.key), conflict));
        }
        return new ServiceCheck(found, new AddressGuard(checks.serviceFolders(), revision));
    }

    boolean isEmpty() {
        return leftOut.isEmpty();
    }

    /** The end of the plan's summary. */
    String summary() {
        return isEmpty() ? "" : ", %s left out".formatted(RestoreCount.keys(leftOut.size()));
    }

    void show() {
        leftOut.forEach((key, conflict) -> print(line(key, conflict)));
        leftOut.values().stream()
                .map(Conflict::kind)
                .distinct()
                .forEach(kind -> call.terminal().alert(advice(kind)));
        if (services.stream().anyMatch(service -> service.then.hasNodePort())) {
            call.note(
                    "Kubernetes counts a restored node port as free until the API server repairs its table, at its start and every three minutes. Create no service with node ports until then.");
        }
        if (unreadableOwners) {
            call.terminal()
                    .alert(
                            "Some objects cannot be read, so owners may come back after what they own, and Kubernetes may delete that again. Stop kube-controller-manager while they are written.");
        }
    }

    /** An import accepts every format, but a line has only two. */
    private void print(LineAnswer line) {
        if (call.output().isSimple() || call.output().isJson()) {
            call.print(line);
        } else {
            call.output().line(line.before() + line.name().toStringUtf8());
        }
    }

    private static LineAnswer line(ByteString key, Conflict conflict) {
        String kind = conflict.kind().toString();
        ByteString why = ByteString.copyFromUtf8(" (%s: %s)".formatted(kind, conflict.reason()));
        return new LineAnswer(
                "! ",
                key.concat(why),
                Map.of(
                        "key",
                        key,
                        "type",
                        "leftOut",
                        "conflict",
                        kind,
                        "reason",
                        conflict.reason()));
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
            case CONTROLLERS ->
                    "Kubernetes' controllers would replace or delete what comes back too late. Bring back an owner together with its claims, as undo --namespace NAME --before TIME --only-deleted does. If these are encrypted, stop kube-controller-manager, wait 30 seconds, and run this command again; with kubeadm, move its file out of /etc/kubernetes/manifests on each node of the control plane. --override controllers writes the objects anyway.";
        };
    }
}
