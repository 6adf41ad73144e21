package io.metastore.undo.actions;

import com.google.protobuf.ByteString;
import io.metastore.undo.actions.Deed.Verb;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Joins deeds into actions: by Helm's release, by their manager, or for deletions by a label. What
 * only time ties to an action is put into it with a doubt. Used once.
 */
final class Groups {

    private final ByteString prefix;
    private final List<Group> groups = new ArrayList<>();

    Groups(ByteString prefix) {
        this.prefix = prefix;
    }

    /** Passes on each action, and whether the filter wants it. */
    void finish(Causes causes, boolean housekeeping, BiConsumer<Action, Boolean> found) {
        List<Deed> deeds =
                causes.deeds.stream()
                        .filter(deed -> deed.root().equals(deed))
                        .sorted(Deed.IN_ORDER)
                        .toList();
        causes.helm.all.forEach(run -> groups.add(new Group("helm", run, run.deeds)));
        List<Deed> ofClients = deeds.stream().filter(deed -> !deed.housekeeping).toList();
        byChains(
                        ofClients.stream().filter(deed -> !deed.evidence.manager().isEmpty()),
                        deed -> deed.evidence.manager())
                .forEach(
                        chain ->
                                groups.add(
                                        new Group(chain.get(0).evidence.manager(), null, chain)));
        List<Deed> deletions = new ArrayList<>();
        List<Deed> unknown = new ArrayList<>();
        for (Deed deed : ofClients) {
            if (deed.evidence.manager().isEmpty()) {
                (deed.verb == Verb.DELETED && deed.evidence.legible() ? deletions : unknown)
                        .add(deed);
            }
        }
        deletions.removeIf(this::addIfPruned);
        Set<Deed> lone = new LinkedHashSet<>(deletions);
        for (List<Deed> chain : Deed.chains(deletions, When.Pause.OF_OBJECTS)) {
            for (List<Deed> set : SharedLabels.sets(chain)) {
                groups.add(new Group("", null, set));
                set.forEach(lone::remove);
            }
        }
        groups.forEach(Group::doubtBeyondLabel);
        placeDeletions(lone);
        unknown.forEach(this::placeUnknown);
        causes.ofOwnedData.stream()
                .filter(deed -> deed.root().equals(deed))
                .forEach(this::doubtBesideDeletions);
        groups.forEach(group -> report(group, false, found));
        if (housekeeping) {
            byChains(deeds.stream().filter(deed -> deed.housekeeping), deed -> deed.object)
                    .forEach(chain -> report(new Group("", null, chain), true, found));
        }
    }

    private static List<List<Deed>> byChains(Stream<Deed> deeds, Function<Deed, Object> sort) {
        return deeds
                .collect(Collectors.groupingBy(sort, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(same -> Deed.chains(same, When.Pause.OF_OBJECTS).stream())
                .toList();
    }

    /** An apply with {@code --prune} deletes what it has applied earlier, by a label. */
    private boolean addIfPruned(Deed deletion) {
        Optional<Group> apply =
                groups.stream()
                        .filter(
                                group ->
                                        group.helm == null
                                                && mayPrune(group.manager)
                                                && group.isNear(deletion))
                        .filter(group -> deletion.evidence.managers().contains(group.manager))
                        .filter(group -> group.deeds.stream().anyMatch(one -> leads(one, deletion)))
                        // An apply never prunes what it has just written.
                        .filter(
                                group ->
                                        group.deeds.stream()
                                                .noneMatch(
                                                        one -> one.object.equals(deletion.object)))
                        .min(Group.byDistanceTo(deletion));
        apply.ifPresent(group -> group.add(deletion));
        return apply.isPresent();
    }

    /** kubectl names a manager after each of its commands. */
    private static boolean mayPrune(String manager) {
        return !manager.startsWith("kubectl-") || manager.endsWith("-apply");
    }

    private static boolean leads(Deed write, Deed deletion) {
        return write.verb != Verb.DELETED
                && write.first.compareTo(deletion.first) < 0
                && !Collections.disjoint(write.evidence.labels(), deletion.evidence.labels());
    }

    /** A deletion that shares no label with another joins larger deletions of its seconds. */
    private void placeDeletions(Set<Deed> lone) {
        List<Group> hosts =
                groups.stream()
                        .filter(group -> group.helm == null && group.deletes())
                        .collect(Collectors.toCollection(ArrayList::new));
        List<Deed> largestFirst =
                lone.stream()
                        .sorted(Comparator.comparingInt((Deed deed) -> -deed.objects.size()))
                        .toList();
        for (Deed deed : largestFirst) {
            Stream<Group> larger =
                    hosts.stream()
                            .filter(
                                    group ->
                                            !deed.isSweeping()
                                                    && group.weight >= deed.objects.size());
            Optional<Group> host = hostOf(deed, larger);
            if (host.isPresent()) {
                host.get().addDoubted(deed);
            } else {
                var own = new Group("", null, List.of(deed));
                groups.add(own);
                hosts.add(own);
            }
        }
    }

    /**
     * What cannot be read, or names no manager, joins the nearest action of its seconds, and is a
     * doubt of each.
     */
    private void placeUnknown(Deed deed) {
        List<Group> near = groups.stream().filter(group -> group.isNear(deed)).toList();
        near.forEach(group -> group.doubt(deed));
        hostOf(deed, near.stream())
                .ifPresentOrElse(
                        host -> host.addDoubted(deed),
                        () -> groups.add(new Group("", null, List.of(deed))));
    }

    private void doubtBesideDeletions(Deed deed) {
        groups.stream()
                .filter(group -> group.isNear(deed) && group.deletes())
                .forEach(group -> group.doubt(deed));
    }

    private static Optional<Group> hostOf(Deed deed, Stream<Group> candidates) {
        return candidates.filter(group -> group.mayHave(deed)).min(Group.byDistanceTo(deed));
    }

    private void report(Group group, boolean housekeeping, BiConsumer<Action, Boolean> found) {
        found.accept(
                group.toAction(prefix, housekeeping),
                group.deeds.stream().anyMatch(deed -> deed.matches));
    }
}
