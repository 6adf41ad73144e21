package io.metastore.cli.tool.snapshot;

import io.metastore.cli.flags.Arguments;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.continuous.WorkDirectory;
import java.io.IOException;
import java.nio.file.Path;

/** Where a command keeps its temporary files. */
public final class WorkOption {
    private WorkOption() {}

    /** Obeys {@link BackupFlags#WORK_DIR}. */
    public static WorkDirectory open(Arguments arguments) throws IOException {
        Path parent = arguments.orNull("work-dir", Path::of);

        String usual = System.getenv().getOrDefault("TMPDIR", "");
        return new WorkDirectory(
                parent != null
                        ? parent
                        : Path.of(usual.isEmpty() ? System.getProperty("java.io.tmpdir") : usual));
    }
}
