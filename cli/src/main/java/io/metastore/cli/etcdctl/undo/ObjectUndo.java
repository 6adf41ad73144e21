package io.metastore.cli.etcdctl.undo;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kubectl.ObjectContent;
import io.metastore.cli.etcdctl.kubectl.ObjectName;
import io.metastore.cli.etcdctl.kv.Point;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.etcdctl.objects.ObjectArguments;
import io.metastore.cli.etcdctl.undo.Deletions.Deletion;
import io.metastore.cli.etcdctl.versions.KeyChoice;
import io.metastore.cli.etcdctl.versions.VersionReader;
import io.metastore.cli.etcdctl.versions.VersionSpan;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.kubernetes.Conflict;
import io.metastore.text.ControlCharacters;
import io.metastore.text.ShellWord;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Takes back one object of Kubernetes, with what it owned. Used for one command. */
final class ObjectUndo {
    /** Most deletions are undone soon, so this much of the backup is searched before all of it. */
    private static final long RECENT_SECONDS = 3600;

    private final Invocation call;
    private final History history;
    private final ObjectName object;

    ObjectUndo(Invocation call, History history, ObjectName object) {
        this.call = call;
        this.history = history;
        this.object = object;
    }

    /** The moment before Kubernetes last began to delete the object. */
    Point beforeDeletion(@Nullable Backups backups) {
        Optional<Deletion> found = lastDeletion(VersionSpan.ALL, null);
        if (backups != null) {
            var recent =
                    new VersionSpan(
                            0, Instant.now().getEpochSecond() - RECENT_SECONDS, Long.MAX_VALUE);
            found =
                    found.or(() -> lastDeletion(recent, backups))
                            .or(() -> lastDeletion(VersionSpan.ALL, backups));
        }
        String changes =
                "To take back a change, add --before with its revision, from: history "
                        + object.arguments();
        if (found.isEmpty()) {
            throw new CommandFailure(
                    lives(object.key())
                            ? "%s is not deleted. %s".formatted(object.text(), changes)
                            : "found no deletion of %s. Check the name and the namespace. %s"
                                    .formatted(
                                            object.arguments(),
                                            backups == null
                                                    ? "The deletion may also be compacted. "
                                                            + history.backupAdvice()
                                                    : "The deletion may also be older than the backup."));
        }
        Deletion deletion = found.get();
        call.note(
                "%s was last seen before its deletion at revision %d."
                        .formatted(object.text(), deletion.intactUntil()));
        if (!deletion.lasts()) {
            call.note("It exists again. " + changes);
        }
        return Point.of(deletion.intactUntil());
    }

    private Optional<Deletion> lastDeletion(VersionSpan span, @Nullable Backups backups) {
        var deletions = new Deletions();
        new VersionReader(call, KeyChoice.only(object.key()), span, deletions::add).read(backups);
        return deletions.last(object.key()).filter(deletion -> deletion.intactUntil() > 0);
    }

    /** Shows the plan, carries it out, and returns the exit code. */
    int run(Past past) {
        KeyValue then =
                past.get(object.key())
                        .orElseThrow(
                                () ->
                                        new CommandFailure(
                                                "%s did not exist then. To see its versions, run: history %s"
                                                        .formatted(
                                                                object.text(),
                                                                object.arguments())));
        if (Namespace.isMarked(then)) {
            throw new CommandFailure(history.explainMark(then));
        }
        if (object.kind().namespaced() && !lives(object.namespaceKey())) {
            throw new CommandFailure(
                    "nothing was changed, because its namespace is deleted. First run: undo "
                            + argumentsOf(object.namespaceKey()));
        }
        requireOwner(then);
        var ownership = new Ownership(object, past);
        Optional<KeyValue> now = history.at(0).get(object.key());
        boolean onlyChanged =
                now.filter(
                                one ->
                                        one.getCreateRevision() == then.getCreateRevision()
                                                && !Namespace.isMarked(one))
                        .isPresent();

        NavigableSet<ByteString> keys = ownership.family();
        if (onlyChanged && !TimeFlags.points(call).isEmpty()) {
            // The controllers would delete the pods of an earlier rollout again. Only a claim
            // cannot be made anew.
            ByteString claims =
                    ByteString.copyFromUtf8(object.prefix() + "persistentvolumeclaims/");
            keys.removeIf(key -> !key.equals(object.key()) && !key.startsWith(claims));
        } else {
            warnOfEncrypted(ownership, keys);
        }
        return new Plan(
                        call,
                        history,
                        new Scope(ByteString.copyFromUtf8(object.prefix()), null, keys),
                        past)
                .run(this::isChosen, count -> true);
    }

    /**
     * Dependents that live keep their values. So does the object itself, unless the user has named
     * a time.
     */
    private boolean isChosen(Difference change) {
        if (change.after().isEmpty() || call.arguments().isOn("only-deleted")) {
            return change.after().isEmpty();
        }
        String uid = change.before().map(ObjectUndo::uidOf).orElse("");
        return uid.isEmpty()
                || !uid.equals(uidOf(change.after().get()))
                || (change.key().equals(object.key()) && !TimeFlags.points(call).isEmpty());
    }

    /**
     * An owner is usually deleted before its dependents, so it is looked up by its reference and
     * not in the past.
     */
    private void requireOwner(KeyValue then) {
        ObjectName deleted = null;
        for (JsonNode reference :
                ObjectContent.of(then.getValue()).json().at("/metadata/ownerReferences")) {
            ObjectName owner = new ObjectArguments(call, null).ofOwner(reference).orElse(null);
            if (owner == null || mayLiveAs(owner, reference.path("uid").asText())) {
                call.terminal()
                        .alert(
                                "%s has an owner, so Kubernetes may change or delete it again."
                                        .formatted(object.text()));
                return;
            }
            deleted = owner;
        }
        if (deleted != null && !Conflicts.overridden(call).contains(Conflict.Kind.OWNER)) {
            throw new CommandFailure(
                    "nothing was changed, because its owner is deleted, and Kubernetes would delete it again (--override owner). Run: undo "
                            + ControlCharacters.escaped(deleted.arguments()));
        }
    }

    private boolean mayLiveAs(ObjectName owner, String uid) {
        return history.at(0)
                .get(owner.key())
                .filter(now -> !Namespace.isMarked(now))
                .map(ObjectUndo::uidOf)
                .filter(now -> now.isEmpty() || now.equals(uid))
                .isPresent();
    }

    private void warnOfEncrypted(Ownership ownership, Set<ByteString> planned) {
        if (ownership.unreadable().contains(object.key())) {
            call.note(
                    "%s is encrypted, so it comes back without anything that it owned."
                            .formatted(object.text()));
            return;
        }
        new NamedKeys(call)
                .read(ownership.unreadable())
                .forEachRemaining(
                        read -> {
                            if (read.value().isEmpty() && !planned.contains(read.key())) {
                                call.terminal()
                                        .alert(
                                                "An object whose owners are encrypted is deleted too. If it belongs to this one, afterwards run: undo "
                                                        + argumentsOf(read.key()));
                            }
                        });
    }

    private boolean lives(ByteString key) {
        return history.at(0).get(key).filter(now -> !Namespace.isMarked(now)).isPresent();
    }

    private String argumentsOf(ByteString key) {
        return ControlCharacters.escaped(
                ObjectName.ofKey(object.prefix(), key)
                        .map(ObjectName::arguments)
                        .orElseGet(() -> ShellWord.quote(key.toStringUtf8())));
    }

    private static String uidOf(KeyValue version) {
        return ObjectContent.of(version.getValue()).uid();
    }
}
