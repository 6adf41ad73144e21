package io.metastore.undo.versions;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.undo.kubectl.ObjectContent;
import io.metastore.undo.objects.StoredObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the deletions of objects among the changes of their keys. Kubernetes may first mark an
 * object, then delete what it owns, and only then remove its key. So a deletion begins with the
 * mark. Used by one thread.
 */
public final class Deletions {
    private static final long SOON_SECONDS = 60;

    /** Stands in for {@link #SOON_SECONDS} in a history without times. */
    private static final long SOON_REVISIONS = 200;

    /**
     * One deletion of one object.
     *
     * @param revision where it begins
     * @param intactUntil the last revision that is known to have the object unmarked; 0 if there is
     *     none
     * @param uid empty if the object is encrypted
     * @param replacedAt when the key got a living object again; {@link Long#MAX_VALUE} if it has
     *     none
     */
    public record Deletion(
            ByteString key,
            long revision,
            long second,
            long intactUntil,
            String uid,
            List<String> owners,
            long replacedAt) {
        public boolean lasts() {
            return replacedAt == Long.MAX_VALUE;
        }

        /**
         * Whether it may have the same cause as an earlier deletion, whose second is 0 if it is not
         * known.
         */
        public boolean soonAfter(long earlierRevision, long earlierSecond) {
            return (second == 0 || earlierSecond == 0)
                    ? revision - earlierRevision <= SOON_REVISIONS
                    : second - earlierSecond <= SOON_SECONDS;
        }
    }

    private final Map<ByteString, NavigableMap<Long, Deletion>> byKey = new HashMap<>();
    private final Map<String, ByteString> keysByUid = new HashMap<>();

    public void add(KeyChange change) {
        KeyValue after = change.after();
        boolean lives = after != null && !StoredObject.isMarked(after);
        Deletion open = last(change.key()).filter(Deletion::lasts).orElse(null);
        if (lives && open != null) {
            put(
                    new Deletion(
                            open.key,
                            open.revision,
                            open.second,
                            open.intactUntil,
                            open.uid,
                            open.owners,
                            change.revision()));
        } else if (!lives && open == null) {
            KeyValue before = change.before();
            ObjectContent object =
                    ObjectContent.of(
                            Objects.requireNonNull(before == null ? after : before).getValue());
            put(
                    new Deletion(
                            change.key(),
                            change.revision(),
                            change.second(),
                            before == null ? 0 : change.knownUntil(),
                            object.uid(),
                            object.owners(),
                            Long.MAX_VALUE));
        }
    }

    private void put(Deletion deletion) {
        byKey.computeIfAbsent(deletion.key, key -> new TreeMap<>())
                .put(deletion.revision, deletion);
        keysByUid.put(deletion.uid, deletion.key);
    }

    public Optional<Deletion> last(ByteString key) {
        return Optional.ofNullable(byKey.get(key))
                .map(NavigableMap::lastEntry)
                .map(Map.Entry::getValue);
    }

    /** The deletion by which an object was marked or gone at a revision. */
    public Optional<Deletion> at(ByteString key, long revision) {
        return Optional.ofNullable(byKey.get(key))
                .map(all -> all.floorEntry(revision))
                .map(Map.Entry::getValue)
                .filter(deletion -> revision < deletion.replacedAt);
    }

    /** The deletion of the topmost owner that has led to this one, or else this one itself. */
    public Deletion causeOf(Deletion deletion) {
        return deletion.owners.stream()
                .flatMap(
                        uid ->
                                at(
                                        keysByUid.getOrDefault(uid, ByteString.EMPTY),
                                        deletion.revision - 1)
                                        .filter(owner -> owner.uid.equals(uid))
                                        .stream())
                .max(Comparator.comparingLong(Deletion::revision))
                .map(this::causeOf)
                .orElse(deletion);
    }
}
