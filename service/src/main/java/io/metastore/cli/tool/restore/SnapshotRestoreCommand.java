package io.metastore.cli.tool.restore;

import io.metastore.backup.BackupReader;
import io.metastore.backup.FullTenant;
import io.metastore.backup.RestoreOptions;
import io.metastore.backup.StateSource;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.Form;
import io.metastore.cli.tool.JsonText;
import io.metastore.cli.tool.Progress;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.backup.PointOptions;
import io.metastore.cli.tool.snapshot.FilePlace;
import io.metastore.cli.tool.snapshot.LocationOptions;
import io.metastore.cli.tool.snapshot.MistakenFile;
import io.metastore.cli.tool.snapshot.SnapshotPlace;
import io.metastore.cli.tool.snapshot.SnapshotSource;
import io.metastore.datadir.NewMember;
import io.metastore.datadir.ReplacedData;
import io.metastore.datadir.RestoredDirectory;
import io.metastore.datadir.RestoredState;
import io.metastore.migration.EtcdDirectory;
import io.metastore.migration.EtcdFiles;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates the data directory for a member of a new cluster from a snapshot or an etcd data
 * directory.
 */
public final class SnapshotRestoreCommand {
    /** The server's storage engines. */
    private enum Storage {
        memory,
        rocksdb
    }

    private final ToolContext context;
    private final Arguments flags;
    private final RestoredMemberOptions member;
    private final LocationOptions location;
    private final PointOptions point;
    private final RestoreRoom space;
    private final String place;
    private @Nullable Path walDirectory;
    private @Nullable Path sourceWalDirectory;
    private @Nullable EtcdDirectory etcd;
    private @Nullable ContinuousRestore continuous;
    private @Nullable ReplacedData replaced;

    private SnapshotRestoreCommand(Invocation call) {
        context = call.context();
        flags = MemberFile.complete(call.arguments(), context.console());
        member = new RestoredMemberOptions(flags);
        location = new LocationOptions(flags);
        point = new PointOptions(flags);
        space =
                new RestoreRoom(
                        context.console(), isForRocksDb() ? MemberFile.quotaBytes(flags) : -1);
        place = flags.word(0);
        walDirectory = flags.orNull("wal-dir", Path::of);
        sourceWalDirectory = flags.orNull("source-wal-dir", Path::of);
    }

    public static Command command() {
        return Command.of(
                        "restore",
                        "<source>",
                        "Creates the data directory for a member of a new cluster.",
                        call -> new SnapshotRestoreCommand(call).run())
                .explained(
"""
The source is a snapshot of MetaStore or of etcd 3.4 to 3.7, the location of a continuous backup, or the data directory of any stopped member of etcd 3.5 to 3.7, even one that was killed. It is not changed. A snapshot at s3://bucket/key is first downloaded to the parent of the new data directory.
Run this command once for each new member, with the same source, --initial-cluster and token, but a different --name, or with each member's own --config-file. The new cluster begins its own history, so members of the old cluster cannot join it by mistake.
From a continuous backup (see backup run), it restores any time or revision, with all tenants. It then raises the revision by default, above that of all timelines.""")
                .with(
                        Flag.text(
                                "data-dir",
                                "The directory to create; it must be empty or not exist yet (default: NAME.etcd)."),
                        Flag.text(
                                "wal-dir",
                                "The new member's --wal-dir; it must be empty or not exist yet. If it contains the log of the etcd member that is converted, it is taken for --source-wal-dir."),
                        Flag.text(
                                "source-wal-dir",
                                "The etcd member's --wal-dir, if it had one. Only for restoring from a data directory."),
                        Flag.bool(
                                "set-aside",
                                "If the stopped member still has data, move that to replaced-TIME in its directory. It returns if the restore fails."),
                        Flag.bool(
                                "skip-hash-check",
                                "Do not verify the SHA-256 checksum. Needed for a database file copied from the data directory of a stopped etcd member, which has no checksum."),
                        Flag.integer(
                                "bump-revision",
                                0,
                                "Increase the latest revision by this much after restoring; 0 leaves it unchanged. A continuous backup has a safe default."),
                        Flag.bool(
                                "mark-compacted",
                                "Mark all revisions up to the new latest one as compacted, so that watchers start over. Required with --bump-revision."),
                        Flag.bool(
                                "disable-auth",
                                "Disable authentication, for example because nobody knows root's password. Anyone can then read and write. Users and roles are kept."),
                        Flag.of(
                                Flag.Kind.LIST,
                                "without-data",
                                "Tenants of a continuous backup that are to await their data. With several members, it must name all whose data is missing or damaged."),
                        Flag.choice(
                                "storage",
                                "memory",
                                Storage.class,
                                "Storage engine that the member will run with. With rocksdb, the restore and the first start are faster, and large values take half the space."))
                .with(RestoredMemberOptions.FLAGS)
                .with(PointOptions.FLAGS)
                .with(BackupFlags.LOCATION)
                .with(BackupFlags.TENANT)
                .with(ToolContext.PROGRESS, Form.FLAG)
                .examples(
                        "# One member:",
                        "snapshot restore backup.db --data-dir new",
                        "# In place of the data of a stopped member, with its own settings:",
                        "snapshot restore backup.db --config-file /etc/metastore/metastore.yaml --set-aside",
                        "# From the data directory of a stopped etcd member:",
                        "snapshot restore /var/lib/etcd --data-dir /var/lib/metastore",
                        "# From a continuous backup, as it was just before a time:",
                        "backup restore s3://backups/prod --before 09:41:07 --data-dir new",
                        "# The second of three members:",
                        "snapshot restore backup.db --data-dir new --name m2 \\",
                        "  --initial-cluster m1=http://h1:2380,m2=http://h2:2380,m3=http://h3:2380",
                        "# For clients that watch, such as Kubernetes, so that they notice the rollback:",
                        "snapshot restore backup.db --data-dir new --bump-revision 1000000000 --mark-compacted");
    }

    private int run() {
        NewMember created = member.member();
        Path target =
                Path.of(
                        flags.isGiven("data-dir")
                                ? flags.text("data-dir")
                                : created.name() + ".etcd");
        RestoreOptions options = options();
        if (sourceWalDirectory != null && !Files.isDirectory(Path.of(place))) {
            throw new ToolUsageException(
                    "--source-wal-dir requires an etcd data directory as the source");
        }
        if (flags.isOn("set-aside")) {
            requireSourceApart(target);
        }
        try {
            var owner = new DirectoryOwner(target, logOf(target));
            RestoredState restored = fromSource(created, target, options);
            Optional<String> user = hasFile() ? owner.handOver(setAside()) : Optional.empty();
            if (Form.of(flags) == Form.json) {
                printJson(created, target, restored);
            } else {
                print(created, target, restored);
                var advice = new StartAdvice(flags, created, target, walDirectory, space);
                context.console().print(advice.text(user));
            }
            RestoreWarnings.of(restored, continuous == null)
                    .forEach(warning -> context.console().error("warning: " + warning));
            return ExitCode.OK;
        } catch (IOException e) {
            throw new ToolFailure(
                    "cannot give %s to the user of the member: %s".formatted(target, Reasons.of(e)),
                    e);
        }
    }

    private boolean isForRocksDb() {
        return Storage.valueOf(flags.text("storage")) == Storage.rocksdb;
    }

    private boolean hasFile() {
        return flags.isGiven(MemberFile.FLAG.name());
    }

    private Path logOf(Path target) {
        return walDirectory == null ? target.resolve("member") : walDirectory;
    }

    private List<Path> setAside() {
        return replaced == null ? List.of() : replaced.places();
    }

    private void requireSourceApart(Path target) {
        Path source = Path.of(place).toAbsolutePath().normalize();
        Path data = target.toAbsolutePath().normalize();
        if (source.equals(data) || source.startsWith(data.resolve("member"))) {
            throw new ToolUsageException(
                    "--set-aside would move the source %s; choose another data directory"
                            .formatted(place));
        }
    }

    private RestoredState fromSource(NewMember created, Path target, RestoreOptions options) {
        try {
            return point.areGiven()
                            || flags.isGiven("without-data")
                            || (location.hasKey() && Files.isDirectory(Path.of(place)))
                            || MistakenFile.isLocation(Path.of(place))
                    ? fromLocation(created, target)
                    : fromSnapshot(created, target, options);
        } catch (ToolFailure | ToolUsageException e) {
            if (continuous != null || !location.explains(place, e)) {
                throw e;
            }
            return fromLocation(created, target);
        }
    }

    private RestoredState fromSnapshot(NewMember created, Path target, RestoreOptions options) {
        return SnapshotSource.read(
                SnapshotPlace.of(place, location),
                "cannot make " + target,
                snapshot -> {
                    assignWalDirectory(snapshot);
                    return restore(snapshot, fresh(created, target), options);
                });
    }

    private RestoredState fromLocation(NewMember created, Path target) {
        MistakenFile.refuseAsLocation(place);
        if (Files.isRegularFile(Path.of(place))) {
            MistakenFile.refuseAsSnapshot(Path.of(place), place);
        }
        Long bump = flags.isGiven("bump-revision") ? flags.number("bump-revision") : null;
        var restore =
                new ContinuousRestore(context, space, point, bump, created.peerUrls().size() > 1);
        continuous = restore;
        var fresh = fresh(created, target);
        boolean noAuth = flags.isOn("disable-auth");
        List<String> withheld = flags.list("without-data", name -> name);
        try (var interrupted = new ExitHook(fresh::abandon)) {
            return location.read(place, catalog -> restore.run(catalog, fresh, noAuth, withheld));
        }
    }

    private RestoredDirectory fresh(NewMember created, Path target) {
        var directory = new RestoredDirectory(target, walDirectory, created, isForRocksDb());
        if (flags.isOn("set-aside")) {
            replaced = new ReplacedData(target, logOf(target), Instant.now());
            directory.replace(replaced);
        }
        return directory;
    }

    /**
     * {@code --wal-dir} is that of the source if it contains a log of etcd, or if the source is a
     * directory that lacks one.
     */
    private void assignWalDirectory(SnapshotPlace snapshot) {
        if (walDirectory == null || sourceWalDirectory != null || hasFile()) {
            return;
        }
        if (snapshot instanceof FilePlace named
                && Files.isDirectory(named.file())
                && (EtcdFiles.holdsSegments(walDirectory)
                        || !EtcdFiles.holdsSegments(EtcdFiles.find(named.file(), null).wal()))) {
            sourceWalDirectory = walDirectory;
            walDirectory = null;
        }
    }

    private RestoredState restore(
            SnapshotPlace snapshot, RestoredDirectory directory, RestoreOptions options)
            throws IOException {
        try (var interrupted = new ExitHook(directory::abandon);
                var shown = context.progress("")) {
            return directory.create(
                    room -> open(snapshot, room, shown), options, flags.isOn("disable-auth"));
        }
    }

    private StateSource open(SnapshotPlace snapshot, Path room, Progress shown) throws IOException {
        if (!(snapshot instanceof FilePlace named) || !Files.isDirectory(named.file())) {
            BackupReader backup = location.ofTenant(snapshot.open(room, location.key(), shown));
            space.checkDisk(backup.sizeBytes(), room);
            space.checkQuota(backup.sizeBytes(), options());
            return backup;
        }
        etcd = EtcdDirectory.open(EtcdFiles.find(named.file(), sourceWalDirectory), shown::at);
        return etcd;
    }

    private RestoreOptions options() {
        long bumpRevision = flags.number("bump-revision");
        boolean markCompacted = flags.isOn("mark-compacted");
        if (bumpRevision < 0) {
            throw new ToolUsageException("--bump-revision must not be negative");
        }
        if (bumpRevision > 0 && !markCompacted) {
            throw new ToolUsageException("--mark-compacted is required with --bump-revision");
        }
        if (bumpRevision == 0 && markCompacted) {
            throw new ToolUsageException("--mark-compacted requires --bump-revision");
        }
        return new RestoreOptions(flags.isOn("skip-hash-check"), bumpRevision);
    }

    private void printJson(NewMember created, Path target, RestoredState restored) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("dataDir", target.toString());
        if (walDirectory != null) {
            fields.put("walDir", walDirectory.toString());
        }
        fields.put("clusterId", Long.toHexString(created.clusterId()));
        fields.put("memberId", Long.toHexString(created.memberId()));
        fields.put("revision", restored.revision());
        fields.put("compactRevision", restored.compactRevision());
        fields.put("totalKey", restored.keys());
        if (restored.tenants() > 0) {
            fields.put("tenants", restored.tenants());
            fields.put("awaitingData", restored.awaiting());
            fields.put("full", restored.full().stream().map(FullTenant::name).toList());
        }
        if (etcd != null) {
            fields.put("etcdIndex", etcd.position().index());
            fields.put("etcdTerm", etcd.position().term());
        }
        if (continuous != null) {
            continuous.describe(fields);
        }
        if (!setAside().isEmpty()) {
            fields.put("setAside", setAside().stream().map(Path::toString).toList());
        }
        context.console().print(JsonText.line(fields));
    }

    private void print(NewMember created, Path target, RestoredState restored) {
        context.console()
                .print(
                        "Restored %d keys at revision %d to %s (member %s of cluster %s).%n"
                                .formatted(
                                        restored.keys(),
                                        restored.revision(),
                                        target,
                                        Long.toHexString(created.memberId()),
                                        Long.toHexString(created.clusterId())));
        if (restored.tenants() > 0) {
            context.console()
                    .print(
                            "Tenants besides that: %d, of which %d have their data. Their keys: %d.%n"
                                    .formatted(
                                            restored.tenants(),
                                            restored.tenants() - restored.awaiting().size(),
                                            restored.tenantKeys()));
        }
        if (etcd != null) {
            printEnd(etcd);
        }
        if (continuous != null) {
            context.console().print(continuous.notes(member.others(created)));
        } else if (created.peerUrls().size() > 1) {
            context.console()
                    .print(
                            "Restore the same %s for %s as well, then start each member.%n"
                                    .formatted(
                                            etcd == null ? "file" : "directory",
                                            member.others(created)));
        }
        for (Path old : setAside()) {
            context.console()
                    .print(
                            "The old data is in %s; delete it when the cluster works.%n"
                                    .formatted(old));
        }
    }

    /**
     * Prints the last entry of etcd's log, which shows which of several members had the latest
     * changes.
     */
    private void printEnd(EtcdDirectory read) {
        context.console()
                .print(
                        "It includes etcd's log up to entry %d of term %d%s.%n"
                                .formatted(
                                        read.position().index(),
                                        read.position().term(),
                                        read.isTorn()
                                                ? "; the incomplete record after it, left by a crash,"
                                                        + " is dropped, as etcd does"
                                                : ""));
    }
}
