package io.metastore.undo.versions;

import io.metastore.api.mvccpb.KeyValue;
import io.metastore.undo.kubectl.ObjectContent;
import io.metastore.undo.objects.StoredObject;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the last deletion of an object among the changes of its key. Kubernetes may first mark an
 * object, then delete what it owns, and only then remove its key. So a deletion begins with the
 * mark. Used by one thread.
 */
public final class Deletions {

    /**
     * One deletion.
     *
     * @param revision where it begins
     * @param intactUntil the last revision that is known to have the object unmarked; 0 if there is
     *     none
     * @param uid empty if the object is encrypted
     * @param lasts false if the key has got a living object again
     */
    public record Deletion(long revision, long intactUntil, String uid, boolean lasts) {}

    private @Nullable Deletion last;

    public void add(KeyChange change) {
        KeyValue after = change.after();
        boolean lives = after != null && !StoredObject.isMarked(after);
        if (lives && last != null) {
            last = new Deletion(last.revision, last.intactUntil, last.uid, false);
        } else if (!lives && (last == null || !last.lasts)) {
            KeyValue before = change.before();
            String uid =
                    ObjectContent.of(
                                    Objects.requireNonNull(before == null ? after : before)
                                            .getValue())
                            .uid();
            last =
                    new Deletion(
                            change.revision(), before == null ? 0 : change.knownUntil(), uid, true);
        }
    }

    public Optional<Deletion> last() {
        return Optional.ofNullable(last);
    }
}
