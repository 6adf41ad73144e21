package io.metastore.undo.actions;

import com.google.protobuf.ByteString;
import io.metastore.undo.plan.Answers;
import io.metastore.undo.store.Revisions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The changes that are taken back: those of some revisions, as far as their keys pass a test. */
public record Choice(Revisions revisions, Predicate<ByteString> keys) {

    /**
     * What the user is asked about some actions. A change that is certainly part of one is no
     * question. Of several changes of a key, the last one tells what has become of it.
     */
    public static List<Answers.Question> questionsOf(List<Action> actions) {
        return doubtsOf(actions).stream()
                .collect(
                        Collectors.toMap(
                                doubt -> doubt.question().key(),
                                Action.Doubt::question,
                                (first, later) -> later,
                                LinkedHashMap::new))
                .values()
                .stream()
                .toList();
    }

    private static List<Action.Doubt> doubtsOf(List<Action> actions) {
        return actions.stream().flatMap(action -> action.doubts().stream()).toList();
    }

    /** A question without an answer counts as denied. */
    public static Choice of(List<Action> actions, Answers answers) {
        var revisions = new Revisions();
        actions.forEach(action -> revisions.addAll(action.revisions()));
        for (Action.Doubt doubt : doubtsOf(actions)) {
            if (answers.about(doubt.question().key()).orElse(false)) {
                revisions.addAll(doubt.revisions());
            } else {
                revisions.removeAll(doubt.revisions());
            }
        }
        return new Choice(
                revisions, key -> actions.stream().anyMatch(action -> action.hasFolderOf(key)));
    }
}
