package io.metastore.undo.objects;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Splits the changes of a plan into waves, as their {@link Handling} asks. Kubernetes watches each
 * resource separately, so only a pause makes it see one object before another.
 */
public final class WriteOrder {
    /** The time that Kubernetes gets to see one wave before the next. */
    public static final long PAUSE_MILLIS = 2_000;

    /** Real owners have a few levels. A longer chain must not keep a request open for hours. */
    private static final int WAVES_MAX = 20;

    private WriteOrder() {}

    /**
     * Each wave keeps the given order, except that living objects follow the others, and those that
     * cannot be read are at its end. So a stateful set grows again only after its claims are back.
     */
    public static <T> List<List<T>> waves(List<T> changes, Function<T, Handling> handlingOf) {
        List<List<T>> waves = new ArrayList<>();
        List<T> left = new ArrayList<>(changes);
        left.sort(
                Comparator.comparing(
                        handlingOf,
                        Comparator.comparing(Handling::isUnreadable)
                                .thenComparing(Handling::isLiving)));
        while (!left.isEmpty()) {
            Unwritten unwritten = new Unwritten();
            left.forEach(change -> unwritten.add(handlingOf.apply(change)));
            List<T> ready = new ArrayList<>();
            List<T> waiting = new ArrayList<>();
            for (T change : left) {
                (unwritten.holdUp(handlingOf.apply(change)) ? waiting : ready).add(change);
            }
            holdTogether(ready, waiting, handlingOf);
            // None is ready if objects own each other in a circle.
            if (ready.isEmpty() || waves.size() == WAVES_MAX - 1) {
                waves.add(left);
                break;
            }
            waves.add(ready);
            left = waiting;
        }
        return waves;
    }

    /** Marked owners and what they own wait for each other. */
    private static <T> void holdTogether(
            List<T> ready, List<T> waiting, Function<T, Handling> handlingOf) {
        for (int known = 0; known < waiting.size(); ) {
            Set<String> uids = new HashSet<>();
            for (T change : waiting) {
                uids.add(handlingOf.apply(change).uid());
                uids.addAll(handlingOf.apply(change).markedOwners());
            }
            uids.remove("");
            known = waiting.size();
            Predicate<T> tied =
                    change ->
                            uids.contains(handlingOf.apply(change).uid())
                                    || handlingOf.apply(change).markedOwners().stream()
                                            .anyMatch(uids::contains);
            waiting.addAll(0, ready.stream().filter(tied).toList());
            ready.removeIf(tied);
        }
    }

    /** The changes that have no wave yet. */
    private static final class Unwritten {
        private final Set<String> returning = new HashSet<>();
        private final Set<String> laterOwners = new HashSet<>();
        private boolean beforeNamespaces;

        void add(Handling change) {
            if (change.lost() && !change.uid().isEmpty() && change.turn() != Handling.Turn.LAST) {
                returning.add(change.uid());
            }
            laterOwners.addAll(change.laterUids());
            beforeNamespaces |= change.turn() != Handling.Turn.LAST;
        }

        boolean holdUp(Handling change) {
            if (laterOwners.contains(change.uid())
                    || change.earlierOwners().stream().anyMatch(returning::contains)) {
                return true;
            }
            return switch (change.turn()) {
                case ANY -> change.isUnreadable() && !returning.isEmpty();
                case TOP -> !laterOwners.isEmpty();
                case LAST -> beforeNamespaces;
            };
        }
    }
}
