package io.metastore.undo.actions;

import com.google.common.collect.Iterables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.metastore.undo.actions.Deed.Verb;
import io.metastore.undo.kubectl.ObjectName;
import io.metastore.undo.plan.Answers;
import io.metastore.undo.store.Revisions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins deeds into actions: by Helm's release, by their manager, or for deletions by a label. What
 * only time ties to an action is put into it with a doubt. Used once.
 */
final class Groups {

    private static final When.Pause PAUSE = When.Pause.OF_OBJECTS;
    private static final Comparator<Deed> IN_ORDER = Comparator.comparing(deed -> deed.first);

    private static final class Group {
        final List<Deed> deeds = new ArrayList<>();
        final Set<Deed> doubted = new LinkedHashSet<>();
        final String manager;
        HelmRuns.@Nullable Run helm;
        String label = "";
        When first;
        When last;
        long weight;

        Group(String manager, Deed deed) {
            this.manager = manager;
            first = deed.first;
            last = deed.last;
            add(deed);
        }

        void add(Deed deed) {
            deeds.add(deed);
            first = Collections.min(List.of(first, deed.first));
            last = Collections.max(List.of(last, deed.last));
            weight += deed.objects.size();
        }

        boolean isNear(Deed deed) {
            return PAUSE.joins(last, deed.first) && PAUSE.joins(deed.first, first);
        }

        boolean deletes() {
            return deeds.stream().anyMatch(deed -> deed.verb == Verb.DELETED);
        }
    }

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
                        .sorted(IN_ORDER)
                        .toList();
        for (HelmRuns.Run run : causes.helm.all) {
            Group group = groupOf("helm", run.deeds);
            group.helm = run;
            groups.add(group);
        }
        List<Deed> ofClients = deeds.stream().filter(deed -> !deed.housekeeping).toList();
        byChains(
                        ofClients.stream().filter(deed -> !deed.evidence.manager().isEmpty()),
                        deed -> deed.evidence.manager())
                .forEach(chain -> groups.add(groupOf(chain.get(0).evidence.manager(), chain)));
        List<Deed> deletions = new ArrayList<>();
        List<Deed> unknown = new ArrayList<>();
        ofClients.stream()
                .filter(deed -> deed.evidence.manager().isEmpty())
                .forEach(
                        deed ->
                                (deed.verb == Verb.DELETED && deed.evidence.legible()
                                                ? deletions
                                                : unknown)
                                        .add(deed));
        deletions.removeIf(this::addIfPruned);
        List<Deed> lone = new ArrayList<>();
        chains(deletions).forEach(chain -> lone.addAll(groupByLabels(chain)));
        groups.forEach(Groups::doubtBeyondLabel);
        placeByTime(lone, unknown);
        groups.forEach(group -> report(group, false, found));
        if (housekeeping) {
            byChains(deeds.stream().filter(deed -> deed.housekeeping), deed -> deed.object)
                    .forEach(chain -> report(groupOf("", chain), true, found));
        }
    }

    private static Group groupOf(String manager, List<Deed> deeds) {
        var group = new Group(manager, deeds.get(0));
        deeds.stream().skip(1).forEach(group::add);
        return group;
    }

    private static List<List<Deed>> byChains(Stream<Deed> deeds, Function<Deed, Object> sort) {
        return deeds
                .collect(Collectors.groupingBy(sort, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(same -> chains(same).stream())
                .toList();
    }

    /** Divides deeds at their pauses. What followed from a deed bridges none. */
    private static List<List<Deed>> chains(List<Deed> deeds) {
        List<List<Deed>> chains = new ArrayList<>();
        When previous = null;
        for (Deed deed : deeds) {
            if (previous == null || !PAUSE.joins(previous, deed.first)) {
                chains.add(new ArrayList<>());
            }
            Iterables.getLast(chains).add(deed);
            previous = deed.first;
        }
        return chains;
    }

    /** An apply with {@code --prune} deletes what it has applied earlier, by a label. */
    private boolean addIfPruned(Deed deletion) {
        Optional<Group> apply =
                groups.stream()
                        .filter(
                                group ->
                                        group.helm == null
                                                && group.isNear(deletion)
                                                && deletion.evidence
                                                        .managers()
                                                        .contains(group.manager))
                        .filter(
                                group ->
                                        group.deeds.stream()
                                                .anyMatch(
                                                        deed ->
                                                                deed.verb != Verb.DELETED
                                                                        && deed.first.compareTo(
                                                                                        deletion.first)
                                                                                < 0
                                                                        && !Collections.disjoint(
                                                                                deed.evidence
                                                                                        .labels(),
                                                                                deletion.evidence
                                                                                        .labels())))
                        .findFirst();
        apply.ifPresent(group -> group.add(deletion));
        return apply.isPresent();
    }

    /** Returns the deletions that share no label with another. */
    private List<Deed> groupByLabels(List<Deed> chain) {
        Set<Deed> left = new LinkedHashSet<>(chain);
        List<List<Deed>> sharers =
                byLabel(chain).values().stream()
                        .sorted(Comparator.comparing(List<Deed>::size).reversed())
                        .toList();
        for (List<Deed> labelled : sharers) {
            for (List<Deed> together : chains(labelled.stream().filter(left::contains).toList())) {
                if (together.size() > 1) {
                    groups.add(groupOf("", together));
                    together.forEach(left::remove);
                }
            }
        }
        return List.copyOf(left);
    }

    private static SortedMap<String, List<Deed>> byLabel(List<Deed> deeds) {
        SortedMap<String, List<Deed>> byLabel = new TreeMap<>();
        deeds.forEach(
                deed ->
                        deed.evidence
                                .labels()
                                .forEach(
                                        label ->
                                                byLabel.computeIfAbsent(
                                                                label, unused -> new ArrayList<>())
                                                        .add(deed)));
        return byLabel;
    }

    /**
     * A label that everything has, such as that of a stage, ties another person's deletion too. So
     * the narrowest label counts that at least half of a group has, and a deletion without it is
     * doubted.
     */
    private static void doubtBeyondLabel(Group group) {
        if (group.helm != null || !group.deletes()) {
            return;
        }
        group.label =
                byLabel(group.deeds).entrySet().stream()
                        .filter(
                                label ->
                                        label.getValue().size() > 1
                                                && 2 * label.getValue().size()
                                                        >= group.deeds.size())
                        .min(Comparator.comparing(label -> label.getValue().size()))
                        .map(Map.Entry::getKey)
                        .orElse("");
        group.deeds.stream()
                .filter(
                        deed ->
                                deed.verb == Verb.DELETED
                                        && !deed.evidence.labels().contains(group.label))
                .forEach(group.doubted::add);
    }

    /**
     * A lone deletion joins larger deletions of its seconds. What cannot be read, or names no
     * manager, joins the largest action of its seconds, and is a doubt of each.
     */
    private void placeByTime(List<Deed> lone, List<Deed> unknown) {
        List<Group> hosts =
                new ArrayList<>(
                        groups.stream()
                                .filter(group -> group.helm == null && group.deletes())
                                .toList());
        lone.sort(
                Comparator.comparing((Deed deed) -> -deed.objects.size()).thenComparing(IN_ORDER));
        for (Deed deed : lone) {
            Group host =
                    largest(
                            hosts.stream()
                                    .filter(
                                            group ->
                                                    !deed.isSweeping()
                                                            && group.isNear(deed)
                                                            && group.weight
                                                                    >= deed.objects.size()));
            if (host == null) {
                hosts.add(begin(deed));
            } else {
                join(host, deed);
            }
        }
        for (Deed deed : unknown) {
            List<Group> near = groups.stream().filter(group -> group.isNear(deed)).toList();
            Group host = largest(near.stream());
            near.forEach(group -> group.doubted.add(deed));
            if (host == null) {
                begin(deed);
            } else {
                join(host, deed);
            }
        }
    }

    private static @Nullable Group largest(Stream<Group> candidates) {
        return candidates.max(Comparator.comparingLong(group -> group.weight)).orElse(null);
    }

    @CanIgnoreReturnValue
    private Group begin(Deed deed) {
        var group = new Group("", deed);
        groups.add(group);
        return group;
    }

    private static void join(Group host, Deed deed) {
        // Nothing says that the first of some unrelated changes is the one that is meant.
        if (host.deeds.size() == 1 && host.manager.isEmpty() && !host.deeds.get(0).isSweeping()) {
            host.doubted.addAll(host.deeds);
        }
        host.add(deed);
        host.doubted.add(deed);
    }

    private void report(Group group, boolean housekeeping, BiConsumer<Action, Boolean> found) {
        var revisions = new Revisions();
        Map<ObjectName, Verb> objects = new HashMap<>();
        for (Deed deed : group.deeds.stream().sorted(IN_ORDER).toList()) {
            revisions.addAll(deed.revisions);
            deed.objects.forEach(
                    (object, verb) ->
                            objects.merge(
                                    object,
                                    verb,
                                    (earlier, later) -> later == Verb.CHANGED ? earlier : later));
        }
        var count =
                new Action.Count(
                        Collections.frequency(objects.values(), Verb.DELETED),
                        Collections.frequency(objects.values(), Verb.CHANGED),
                        Collections.frequency(objects.values(), Verb.CREATED));
        List<String> namespaces =
                objects.keySet().stream()
                        .map(ObjectName::namespace)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .sorted()
                        .toList();
        String where =
                switch (namespaces.size()) {
                    case 0 -> "";
                    case 1 -> " in " + namespaces.get(0);
                    default -> " in %d namespaces".formatted(namespaces.size());
                };
        Deed main = group.deeds.get(0);
        List<Action.Doubt> doubts =
                group.doubted.stream()
                        .sorted(IN_ORDER)
                        .map(
                                deed ->
                                        new Action.Doubt(
                                                new Answers.Question(
                                                        deed.object.key(), reasonToDoubt(deed)),
                                                deed.revisions))
                        .toList();
        found.accept(
                new Action(
                        group.first,
                        group.last,
                        prefix,
                        main.object.key(),
                        subjectOf(group) + ": " + count.text("object", where),
                        group.manager,
                        count,
                        namespaces,
                        revisions,
                        doubts,
                        group.helm != null && group.helm.isUnfinished(),
                        housekeeping),
                group.deeds.stream().anyMatch(deed -> deed.matches));
    }

    private static String subjectOf(Group group) {
        if (group.helm != null) {
            return "Helm %s %s".formatted(group.helm.verb(), group.helm.release);
        }
        String first = group.deeds.get(0).object.text();
        if (!group.manager.isEmpty()) {
            return group.manager + (group.deeds.size() == 1 ? " on " + first : "");
        }
        if (!group.label.isEmpty()) {
            return "Label " + group.label;
        }
        return first
                + (group.deeds.stream().map(deed -> deed.object).distinct().count() > 1
                        ? " and others"
                        : "");
    }

    private static String reasonToDoubt(Deed deed) {
        String done = deed.verb.name().toLowerCase(Locale.ROOT);
        return deed.evidence.legible()
                ? "it was %s at revision %d, and only the time ties it to the rest"
                        .formatted(done, deed.first.revision())
                : "it was %s at revision %d, in the same seconds, and is encrypted"
                        .formatted(done, deed.first.revision());
    }
}
