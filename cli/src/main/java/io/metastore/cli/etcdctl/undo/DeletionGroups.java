package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.objects.ObjectArguments;
import io.metastore.cli.etcdctl.undo.LatestChanges.Row;
import io.metastore.cli.etcdctl.versions.Versions;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.text.ControlCharacters;
import io.metastore.undo.kubectl.ObjectName;
import io.metastore.undo.versions.Deletions;
import io.metastore.undo.versions.Deletions.Deletion;
import io.metastore.undo.versions.KeyChoice;
import io.metastore.undo.versions.VersionSpan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins the deletions that Kubernetes has made for one reason into one row of the list: those of a
 * namespace, or those of an owner and its dependents. Used once.
 */
final class DeletionGroups {
    /** Kubernetes makes these anew for a service, although they name no owner. */
    private static final Set<String> OF_SERVICES = Set.of("ipaddresses", "services/endpoints");

    private final Invocation call;
    private final ByteString listed;
    private final String apiPrefix;
    private final @Nullable Backups backups;
    private final Deletions deletions = new Deletions();

    private DeletionGroups(
            Invocation call, ByteString listed, String apiPrefix, @Nullable Backups backups) {
        this.call = call;
        this.listed = listed;
        this.apiPrefix = apiPrefix;
        this.backups = backups;
    }

    /** Empty if no API server has keys below the listed prefix. */
    static Optional<DeletionGroups> below(
            Invocation call, ByteString listed, @Nullable Backups backups) {
        var names = new ObjectArguments(call, backups);
        String path = listed.toStringUtf8() + "/";
        Stream<String> folders =
                IntStream.range(0, path.length())
                        .filter(at -> path.startsWith("/") && path.charAt(at) == '/')
                        .mapToObj(at -> path.substring(0, at + 1));
        return Stream.concat(
                        Stream.of(names.prefix())
                                .filter(usual -> usual.startsWith(listed.toStringUtf8())),
                        folders)
                .filter(names::hasApiServer)
                .findFirst()
                .map(prefix -> new DeletionGroups(call, listed, prefix, backups));
    }

    @Nullable ObjectName nameOf(ByteString key) {
        return ObjectName.ofKey(apiPrefix, key).orElse(null);
    }

    /**
     * Groups the deletions of objects, which are given with the oldest first. A deletion has no
     * value, so this reads the versions of these objects, from a revision on, to learn their
     * owners.
     */
    List<Row> join(List<Row> rows, long from) {
        Set<ByteString> keys = new HashSet<>();
        for (Row row : rows) {
            ObjectName object = Objects.requireNonNull(row.object());
            keys.add(object.namespaceKey());
            if (!object.kind().isRoutine()) {
                keys.add(row.key());
            }
        }
        Versions.read(
                call,
                backups,
                KeyChoice.below(listed, keys::contains),
                new VersionSpan(from - 1, 0, Long.MAX_VALUE),
                false,
                deletions::add);
        Map<Object, Row> groups = new LinkedHashMap<>();
        rows.forEach(row -> add(row, groups));
        return List.copyOf(groups.values());
    }

    private void add(Row row, Map<Object, Row> groups) {
        ObjectName object = Objects.requireNonNull(row.object());
        Deletion cause =
                deletions
                        .at(object.namespaceKey(), row.revision())
                        .or(() -> deletions.at(row.key(), row.revision()).map(deletions::causeOf))
                        .orElse(null);
        if (cause == null) {
            groups.merge(object.kind().isRoutine() ? object.kind() : row, row, Row::plus);
            return;
        }
        var part =
                new Row(
                        cause.revision(),
                        cause.second() == 0 ? row.second() : cause.second(),
                        cause.key(),
                        row.keys(),
                        nameOf(cause.key()));
        // What living owners have lost, such as the pods of a rollout, has one row for these
        // owners.
        Row earlier = groups.get(cause.owners());
        if (earlier != null && !cause.soonAfter(earlier.revision(), earlier.second())) {
            // A row has the revision of its first loss, and the user may go back to that.
            groups.remove(cause.owners());
            groups.put(earlier, earlier);
        }
        groups.merge(cause.owners().isEmpty() ? cause : cause.owners(), part, Row::plus);
    }

    /**
     * How to bring back each object of these rows that is still deleted and had no owner.
     * Namespaces have advice of their own.
     */
    List<String> advice(List<Row> rows) {
        List<String> advice = new ArrayList<>();
        for (Row row : rows) {
            ObjectName object = row.object();
            if (object != null
                    && !object.kind().isNamespace()
                    && !OF_SERVICES.contains(object.kind().folder())
                    && !isInDeletedNamespace(object)
                    && deletions
                            .at(row.key(), row.revision())
                            .filter(one -> one.lasts() && one.owners().isEmpty())
                            .isPresent()) {
                advice.add(
                        ControlCharacters.escaped(
                                "To bring back only %s and what it owned, run: undo %s"
                                        .formatted(
                                                object.text(),
                                                object.arguments()
                                                        + BackupFlags.toRepeat(call.arguments()))));
            }
        }
        return advice;
    }

    private boolean isInDeletedNamespace(ObjectName object) {
        return deletions.last(object.namespaceKey()).filter(Deletion::lasts).isPresent();
    }
}
