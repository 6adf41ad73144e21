package io.metastore.cli.tool.restore;

import io.metastore.cli.command.Command;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.output.Output;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.backup.PointOptions;
import io.metastore.cli.tool.snapshot.LocationOptions;
import java.util.List;

/**
 * The two names of {@link SnapshotRestoreCommand}. They take the same flags, and each has the help
 * for its usual source.
 */
public final class RestoreCommands {
    private static final List<Flag> OF_ALL_SOURCES =
            List.of(
                    Flag.text(
                            "data-dir",
                            "The directory to create; it must be empty or not exist yet (default: NAME.etcd)."),
                    Flag.text(
                            "wal-dir",
                            "The new member's --wal-dir; it must be empty or not exist yet. If it contains the log of the etcd member that is converted, it is taken for --source-wal-dir."),
                    Flag.bool(
                            "set-aside",
                            "If the stopped member still has data, move that to replaced-TIME in its directory. It returns if the restore fails."),
                    Flag.integer(
                            "bump-revision",
                            0,
                            "Increase the latest revision by exactly this much; 0 keeps it and the history of keys, but watchers may then miss changes. Without this flag, the new cluster begins above all revisions that clients have seen."),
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
                            SnapshotRestoreCommand.Storage.class,
                            "Storage engine that the member will run with. With rocksdb, the restore and the first start are faster, and large values take half the space."));

    private static final List<Flag> OF_ETCD_FILES =
            List.of(
                    Flag.text(
                            "source-wal-dir",
                            "The etcd member's --wal-dir, if it had one. Only for restoring from a data directory."),
                    Flag.bool(
                            "skip-hash-check",
                            "Do not verify the SHA-256 checksum. Needed for a database file copied from the data directory of a stopped etcd member, which has no checksum."));

    private RestoreCommands() {}

    /** {@code snapshot restore}. */
    public static Command ofSnapshot() {
        return restore("<source>")
                .explained(
"""
The source is a snapshot of MetaStore or of etcd 3.4 to 3.7, the location of a continuous backup, or the data directory of any stopped member of etcd 3.5 to 3.7, even one that was killed. It is not changed. A snapshot at s3://bucket/key is first downloaded to the parent of the new data directory.
Run this command once for each new member, with the same source, --initial-cluster and token, but a different --name, or with each member's own --config-file. The new cluster begins its own history, so members of the old cluster cannot join it by mistake. It begins at a far higher revision, so that watchers start over, unless the source is a directory of etcd.
etcd cannot read the result. For a continuous backup, see backup restore --help.""")
                .with(OF_ETCD_FILES)
                .with(BackupFlags.LOCATION)
                .examples(
                        "# One member:",
                        "snapshot restore backup.db --data-dir new",
                        "# In place of the data of a stopped member, with its own settings:",
                        "snapshot restore backup.db --config-file /etc/metastore/metastore.yaml --set-aside",
                        "# From the data directory of a stopped etcd member:",
                        "snapshot restore /var/lib/etcd --data-dir /var/lib/metastore",
                        "# The second of three members:",
                        "snapshot restore backup.db --data-dir new --name m2 \\",
                        "  --initial-cluster m1=http://h1:2380,m2=http://h2:2380,m3=http://h3:2380",
                        "# To look at earlier versions of keys, in a member without clients:",
                        "snapshot restore backup.db --data-dir old --bump-revision 0");
    }

    /** {@code backup restore}. */
    public static Command ofBackup() {
        return restore("[location]")
                .explained(
                        """
                        etcd cannot read the result. To restore into etcd, use backup snapshot.

                        It restores the newest point with all tenants, or the one that --before, --at or --rev names. It raises the revision above that of all timelines, so that watchers start over. With several members, the first restore prints the flags for the others.

                        """
                                + LocationOptions.DESCRIPTION)
                .with(OF_ETCD_FILES.stream().map(Flag::hidden).toList())
                .with(BackupFlags.LOCATION)
                .examples(
                        "# One member, from the newest point:",
                        "backup restore s3://backups/prod --key-file backup.key --data-dir new",
                        "# As it was just before a time:",
                        "backup restore s3://backups/prod --before 09:41:07 --data-dir new",
                        "# In place of the data of a stopped member, with its own settings:",
                        "backup restore s3://backups/prod --rev 1042 \\",
                        "  --config-file /etc/metastore/metastore.yaml --set-aside");
    }

    private static Command restore(String arguments) {
        return Command.of(
                        "restore",
                        arguments,
                        "Creates the data directory for a member of a new MetaStore cluster.",
                        call -> new SnapshotRestoreCommand(call).run())
                .with(OF_ALL_SOURCES)
                .with(RestoredMemberOptions.FLAGS)
                .with(PointOptions.FLAGS)
                .with(BackupFlags.TENANT, ToolContext.PROGRESS, Output.OF_TOOLS);
    }
}
