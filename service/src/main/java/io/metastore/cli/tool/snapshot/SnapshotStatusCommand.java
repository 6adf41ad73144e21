package io.metastore.cli.tool.snapshot;

import io.metastore.backup.BackupReader;
import io.metastore.backup.BackupStatus;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.JsonText;
import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.ProgressOption;
import io.metastore.cli.tool.TextTable;
import io.metastore.cli.tool.ToolContext;
import io.metastore.disk.DirectoryTree;
import io.metastore.text.ByteSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what a snapshot contains. */
@Command(
        name = "status",
        description = {
            "Shows what a snapshot of MetaStore or etcd 3.4 to 3.7 contains.",
            "Reads the whole snapshot and verifies its SHA-256 checksum. The"
                    + " printed hash covers every key and value and equals the one that"
                    + " etcdutl prints. A snapshot in S3 is downloaded first.%n"
        },
        footer = {"", "Example:", "  metastore snapshot status backup.db -w table"})
public final class SnapshotStatusCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private OutputOptions output = new OutputOptions();

    @Mixin private ProgressOption progress = new ProgressOption();
    @Mixin private LocationOptions location = new LocationOptions();

    @Parameters(paramLabel = "FILE", description = "The snapshot: a file or s3://bucket/key.")
    private String place = "";

    @Option(
            names = "--temp-dir",
            paramLabel = "<dir>",
            defaultValue = "${sys:java.io.tmpdir}",
            description =
                    "Directory for the temporary copy of a snapshot that is in S3 or encrypted (${DEFAULT-VALUE}).")
    private Path temporary = Path.of("");

    public SnapshotStatusCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        BackupStatus status =
                SnapshotSource.read(
                        SnapshotPlace.of(place, location.s3),
                        "cannot write to " + temporary,
                        this::status);
        context.console().print(text(status));
        return ExitCode.OK;
    }

    private BackupStatus status(SnapshotPlace snapshot) throws IOException {
        Path room = Files.createTempDirectory(temporary, "metastore-snapshot");
        try (var interrupted = new ExitHook(() -> DirectoryTree.delete(room));
                var shown = progress.begin(context, "");
                BackupReader reader = snapshot.open(room, location.key(), shown)) {
            // A database copied from a data directory has no checksum, which is not an error.
            if (reader.hasHash()) {
                reader.verifyHash();
            }
            return reader.status();
        } finally {
            DirectoryTree.delete(room);
        }
    }

    private String text(BackupStatus status) {
        String hash = Long.toHexString(status.hash());
        String size = ByteSize.text(status.totalBytes());
        return switch (output.form()) {
            case json -> JsonText.line(json(status));
            case table -> {
                var table =
                        new TextTable("hash", "revision", "total keys", "total size", "version");
                table.row(
                        hash, status.revision(), status.totalKeys(), size, status.storageVersion());
                yield table.toString();
            }
            case simple ->
                    "%s, %d, %d, %s, %s%n"
                            .formatted(
                                    hash,
                                    status.revision(),
                                    status.totalKeys(),
                                    size,
                                    status.storageVersion());
        };
    }

    private static Map<String, Object> json(BackupStatus status) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("hash", status.hash());
        fields.put("revision", status.revision());
        fields.put("totalKey", status.totalKeys());
        fields.put("totalSize", status.totalBytes());
        fields.put("version", status.storageVersion());
        return fields;
    }
}
