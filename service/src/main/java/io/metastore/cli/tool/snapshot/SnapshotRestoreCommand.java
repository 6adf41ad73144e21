package io.metastore.cli.tool.snapshot;

import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.backup.RestoreOptions;
import io.metastore.backup.StateSource;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.JsonText;
import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.Progress;
import io.metastore.cli.tool.ProgressOption;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.continuous.Location;
import io.metastore.datadir.NewMember;
import io.metastore.datadir.RestoredDirectory;
import io.metastore.datadir.RestoredState;
import io.metastore.datadir.ShellWord;
import io.metastore.migration.EtcdDirectory;
import io.metastore.migration.EtcdFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Creates the data directory for a member of a new cluster from a snapshot or an etcd data
 * directory.
 */
@Command(
        name = "restore",
        description = {
            "Creates the data directory for a member of a new cluster, from a"
                    + " snapshot or from an etcd data directory.",
            "Reads snapshots of MetaStore and of etcd 3.4 to 3.7, and the"
                    + " data directory of any stopped member of etcd 3.5 to 3.7, even"
                    + " one that was killed. The source is not changed. Run this"
                    + " command once for each new member, with the same FILE,"
                    + " --initial-cluster and token, but a different --name. The new"
                    + " cluster gets its own ID, so members of the old cluster cannot"
                    + " join it by mistake.",
            "From a continuous backup (see backup run), it restores any time or revision. It"
                    + " then raises the revision by default, above that of all timelines.%n"
        },
        footer = {
            "",
            "One member:",
            "  metastore snapshot restore backup.db --data-dir new",
            "From the data directory of a stopped etcd member:",
            "  metastore snapshot restore /var/lib/etcd --data-dir /var/lib/metastore",
            "From a continuous backup, as it was just before a time:",
            "  metastore backup restore s3://backups/prod --before 09:41:07 --data-dir new",
            "The second of three members:",
            "  metastore snapshot restore backup.db --data-dir new --name m2 \\",
            "    --initial-cluster m1=http://h1:2380,m2=http://h2:2380,m3=http://h3:2380",
            "For clients that watch, such as Kubernetes, so that they notice the rollback:",
            "  metastore snapshot restore backup.db --data-dir new \\",
            "    --bump-revision 1000000000 --mark-compacted"
        })
public final class SnapshotRestoreCommand implements Callable<Integer> {
    private final ToolContext context;

    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private RestoredMemberOptions member = new RestoredMemberOptions();
    @Mixin private OutputOptions output = new OutputOptions();
    @Mixin private ProgressOption progress = new ProgressOption();
    @Mixin private LocationOptions location = new LocationOptions();
    @Mixin private PointOptions point = new PointOptions();

    @Parameters(
            paramLabel = "FILE",
            description =
                    "The source: a snapshot file, s3://bucket/key, the location of a"
                            + " continuous backup, or the data"
                            + " directory of an etcd member. A snapshot from S3 is first"
                            + " downloaded to the parent of the new data directory.")
    private String place = "";

    @Option(
            names = "--data-dir",
            paramLabel = "<dir>",
            description = "The directory to create; it must be empty or not exist yet (NAME.etcd).")
    private @Nullable Path directory;

    @Option(
            names = "--wal-dir",
            paramLabel = "<dir>",
            description =
                    "The new member's --wal-dir; it must be empty or not exist yet. If it"
                            + " contains the log of the etcd member that is converted, it is"
                            + " taken for --source-wal-dir.")
    private @Nullable Path walDirectory;

    @Option(
            names = "--source-wal-dir",
            paramLabel = "<dir>",
            description =
                    "The etcd member's --wal-dir, if it had one. Only for restoring"
                            + " from a data directory.")
    private @Nullable Path sourceWalDirectory;

    @Option(
            names = "--skip-hash-check",
            description =
                    "Do not verify the SHA-256 checksum. Needed for a database file"
                            + " copied from the data directory of a stopped etcd member, which"
                            + " has no checksum.")
    private boolean skipHashCheck;

    @Option(
            names = "--bump-revision",
            paramLabel = "<n>",
            description =
                    "Increase the latest revision by this much after restoring; 0"
                            + " leaves it unchanged. A continuous backup has a safe default.")
    private long bumpRevision;

    @Option(
            names = "--mark-compacted",
            description =
                    "Mark all revisions up to the new latest one as compacted, so"
                            + " that watchers start over. Required with --bump-revision.")
    private boolean markCompacted;

    @Option(
            names = "--disable-auth",
            description =
                    "Disable authentication, for example because nobody knows root's password."
                            + " Anyone can then read and write. Users and roles are kept.")
    private boolean disableAuth;

    @Option(
            names = "--storage",
            paramLabel = "<engine>",
            defaultValue = "memory",
            description =
                    "Storage engine that the member will run with: memory or rocksdb"
                            + " (memory). With rocksdb, the restore and the first start are"
                            + " faster, and large values take half the space.")
    private Storage storage = Storage.memory;

    private @Nullable EtcdDirectory etcd;
    private @Nullable ContinuousRestore continuous;

    /** The server's storage engines. */
    enum Storage {
        memory,
        rocksdb
    }

    public SnapshotRestoreCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        NewMember created = member.member();
        Path target = directory == null ? Path.of(created.name() + ".etcd") : directory;
        RestoreOptions options = options();
        if (sourceWalDirectory != null && !Files.isDirectory(Path.of(place))) {
            throw new ToolUsageException(
                    "--source-wal-dir requires an etcd data directory as the source");
        }
        RestoredState restored;
        try {
            restored =
                    point.areGiven()
                                    || (location.hasKey() && Files.isDirectory(Path.of(place)))
                                    || MistakenFile.isLocation(Path.of(place))
                            ? fromLocation(created, target)
                            : fromSnapshot(created, target, options);
        } catch (ToolFailure | ToolUsageException e) {
            if (continuous != null || !location.explains(place, e)) {
                throw e;
            }
            restored = fromLocation(created, target);
        }
        print(created, target, restored);
        warnOfAlarms(restored.alarms());
        return ExitCode.OK;
    }

    private RestoredState fromSnapshot(NewMember created, Path target, RestoreOptions options) {
        return SnapshotSource.read(
                SnapshotPlace.of(place, location.s3),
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
        boolean given = spec.commandLine().getParseResult().hasMatchedOption("--bump-revision");
        var restore =
                new ContinuousRestore(
                        context, point, given ? bumpRevision : null, created.peerUrls().size() > 1);
        continuous = restore;
        var fresh = fresh(created, target);
        try (var interrupted = new ExitHook(fresh::abandon)) {
            return location.use(
                    place,
                    (shelf, key) ->
                            restore.run(Location.open(shelf, key), fresh, progress, disableAuth));
        }
    }

    private RestoredDirectory fresh(NewMember created, Path target) {
        return new RestoredDirectory(target, walDirectory, created, storage == Storage.rocksdb);
    }

    /**
     * {@code --wal-dir} is that of the source if it contains a log of etcd, or if the source is a
     * directory that lacks one.
     */
    private void assignWalDirectory(SnapshotPlace snapshot) {
        if (walDirectory == null || sourceWalDirectory != null) {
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
                var shown = progress.begin(context, "")) {
            return directory.create(room -> open(snapshot, room, shown), options, disableAuth);
        }
    }

    private StateSource open(SnapshotPlace snapshot, Path room, Progress shown) throws IOException {
        if (!(snapshot instanceof FilePlace named) || !Files.isDirectory(named.file())) {
            return snapshot.open(room, location.key(), shown);
        }
        etcd = EtcdDirectory.open(EtcdFiles.find(named.file(), sourceWalDirectory), shown::at);
        return etcd;
    }

    private RestoreOptions options() {
        if (bumpRevision < 0) {
            throw new ToolUsageException("--bump-revision must not be negative");
        }
        if (bumpRevision > 0 && !markCompacted) {
            throw new ToolUsageException("--mark-compacted is required with --bump-revision");
        }
        if (bumpRevision == 0 && markCompacted) {
            throw new ToolUsageException("--mark-compacted requires --bump-revision");
        }
        return new RestoreOptions(skipHashCheck, bumpRevision);
    }

    private void warnOfAlarms(List<AlarmType> alarms) {
        for (AlarmType alarm : alarms) {
            context.console()
                    .error(
                            "warning: the backup has the alarm %s, so the new cluster refuses writes; %s, run: %s alarm disarm"
                                    .formatted(
                                            alarm,
                                            alarm == AlarmType.NOSPACE
                                                    ? "once it runs with enough --quota-backend-bytes"
                                                    : "once it runs and you trust its data",
                                            ShellWord.program()));
        }
    }

    private void print(NewMember created, Path target, RestoredState restored) {
        if (output.form() == OutputOptions.Form.json) {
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
            if (etcd != null) {
                fields.put("etcdIndex", etcd.position().index());
                fields.put("etcdTerm", etcd.position().term());
            }
            if (continuous != null) {
                continuous.describe(fields);
            }
            context.console().print(JsonText.line(fields));
            return;
        }
        context.console()
                .print(
                        "Restored %d keys at revision %d to %s (member %s of cluster %s).%n"
                                .formatted(
                                        restored.keys(),
                                        restored.revision(),
                                        target,
                                        Long.toHexString(created.memberId()),
                                        Long.toHexString(created.clusterId())));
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
        context.console()
                .print(
                        "Next:%n%s%n"
                                .formatted(
                                        member.serverCommand(
                                                created, target, walDirectory, storage.name())));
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
