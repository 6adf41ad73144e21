package io.metastore.cli.tool.snapshot;

import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.SnapshotResponse;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.JsonText;
import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.ProgressOption;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.transfer.ReceivedSnapshot;
import io.metastore.cli.tool.transfer.SnapshotTarget;
import io.metastore.continuous.BackupKey;
import io.metastore.s3.ObjectStoreException;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves a snapshot of a running cluster to a file or to S3. */
@Command(
        name = "save",
        description = {
            "Saves a snapshot of a running MetaStore or etcd cluster to a file or to S3.",
            "The member keeps serving requests. The file gets its name only"
                    + " after it is complete, verified and synced to disk. A snapshot"
                    + " for S3 is streamed and needs no local disk space.%n"
        },
        footer = {
            "",
            "Save a backup with a timestamp in its name:",
            "  metastore snapshot save backup-$(date +%%Y%%m%%d-%%H%%M%%S).db",
            "Save to S3, with the same credentials as the AWS CLI (AWS_ACCESS_KEY_ID and so on):",
            "  metastore snapshot save s3://bucket/backup.db --s3-endpoint https://s3.example.com",
            "Next:",
            "  metastore snapshot status FILE     shows what it contains",
            "  metastore snapshot restore FILE    creates a new cluster from it"
        })
public final class SnapshotSaveCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private OutputOptions output = new OutputOptions();
    @Mixin private ProgressOption progress = new ProgressOption();
    @Mixin private LocationOptions location = new LocationOptions();

    @Parameters(paramLabel = "FILE", description = "Destination: a file or s3://bucket/key.")
    private String place = "";

    @Option(names = "--force", description = "Overwrite an existing file.")
    private boolean force;

    public SnapshotSaveCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Endpoint endpoint = connection.single("a snapshot is of");
        try (SnapshotPlace target = SnapshotPlace.of(place, location.s3);
                Connection member = connection.connect(endpoint)) {
            if (target.isTaken(force)) {
                throw new ToolFailure(
                        place
                                + " already exists; choose another name or use --force to overwrite"
                                + " it");
            }
            return save(member, target);
        } catch (ObjectStoreException e) {
            throw new ToolFailure("cannot write " + e.getMessage(), e);
        } catch (IOException e) {
            throw new ToolFailure("cannot write " + place + ": " + Reasons.of(e), e);
        }
    }

    private int save(Connection member, SnapshotPlace target) throws IOException {
        BackupKey key = location.key();
        Iterator<SnapshotResponse> parts =
                MaintenanceGrpc.newBlockingStub(member.channel())
                        .snapshot(SnapshotRequest.getDefaultInstance());
        var received = new ReceivedSnapshot();
        // The first part contains the total size.
        SnapshotResponse part = next(parts, member);
        long totalBytes = part.getBlob().size() + part.getRemainingBytes();
        try (SnapshotTarget writer =
                        key == null
                                ? target.write(totalBytes)
                                : new EncryptingTarget(target.write(totalBytes), key);
                var shown = progress.begin(context, "")) {
            while (!part.getBlob().isEmpty()) {
                writer.write(part.getBlob().asReadOnlyByteBuffer());
                received.add(part);
                shown.at("snapshot:", received.bytes(), totalBytes);
                part = next(parts, member);
            }
            received.verify();
            writer.complete();
        }
        print(received);
        return ExitCode.OK;
    }

    /** The next part, or an empty one at the end. */
    private static SnapshotResponse next(Iterator<SnapshotResponse> parts, Connection member) {
        try {
            return parts.hasNext() ? parts.next() : SnapshotResponse.getDefaultInstance();
        } catch (StatusRuntimeException e) {
            throw member.failure(e);
        }
    }

    private void print(ReceivedSnapshot received) {
        if (output.form() == OutputOptions.Form.json) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("path", place);
            fields.put("totalSize", received.bytes());
            fields.put("version", received.version());
            context.console().print(JsonText.line(fields));
            return;
        }
        context.console().print("Snapshot saved at " + place + "\n");
        if (!received.version().isEmpty()) {
            context.console().print("Server version " + received.version() + "\n");
        }
    }
}
