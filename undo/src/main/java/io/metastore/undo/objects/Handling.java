package io.metastore.undo.objects;

import java.util.List;
import java.util.stream.Stream;

/**
 * How one change is written so that it holds against {@link RunningControllers}.
 *
 * @param uid of the object that the key gets; empty if there is none, or if it cannot be read
 * @param lost whether that object was deleted or marked for deletion, and not just changed
 * @param laterOwners the object is written before these owners and without its references to them.
 *     It gets the references when all waves are written
 * @param deletedOwners the UIDs of further owners that stay deleted. The object loses these
 *     references, because Kubernetes would delete it while they are its only ones
 * @param earlierOwners the UIDs of the owners that are written first, if they come back too
 * @param markedOwners the UIDs of the owners that are only marked for deletion, while this object
 *     still exists. It keeps these references, without which their deletion would end at once, and
 *     is written in one wave with them
 * @param unorderable whether no order wins: encryption hides the owners, or a successor of one
 *     would adopt the object
 */
public record Handling(
        String uid,
        boolean lost,
        List<Owner> laterOwners,
        List<String> deletedOwners,
        List<String> earlierOwners,
        List<String> markedOwners,
        Turn turn,
        boolean unorderable,
        List<Advice> advice) {
    /** For a key that gets no object of Kubernetes. */
    public static final Handling PLAIN = onlyAdvice(List.of());

    /** An owner, and where it is stored. */
    public record Owner(String uid, String key) {}

    /** What an object waits for, apart from its known owners and dependents. */
    public enum Turn {
        /** Nothing. If it cannot be read, all readable objects, because any may be its owner. */
        ANY,
        /**
         * All objects with later owners. An encrypted secret keeps its references, so it is safe
         * only in the transaction of its owner, which is usually a custom resource at the top.
         */
        TOP,
        /** All others. Until a namespace is back, no controller can create anything in it. */
        LAST
    }

    static Handling onlyAdvice(List<Advice> advice) {
        return new Handling(
                "", false, List.of(), List.of(), List.of(), List.of(), Turn.ANY, false, advice);
    }

    /** The UIDs of the owners whose references the object is written without. */
    public List<String> withheldUids() {
        return Stream.concat(laterUids().stream(), deletedOwners.stream()).toList();
    }

    public List<String> laterUids() {
        return laterOwners.stream().map(Owner::uid).toList();
    }

    public boolean isLiving() {
        return !lost && !uid.isEmpty();
    }

    boolean isUnreadable() {
        return lost && uid.isEmpty();
    }
}
