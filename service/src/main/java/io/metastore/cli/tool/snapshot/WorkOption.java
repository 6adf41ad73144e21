package io.metastore.cli.tool.snapshot;

import io.metastore.continuous.WorkDirectory;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where a command keeps its temporary files. */
public final class WorkOption {
    @Option(
            names = "--work-dir",
            paramLabel = "<dir>",
            description =
                    "Directory for temporary files. They are as large as the store, and not"
                            + " encrypted (default: TMPDIR or /tmp).")
    private @Nullable Path parent;

    public WorkDirectory open() throws IOException {
        String usual = System.getenv().getOrDefault("TMPDIR", "");
        return new WorkDirectory(
                parent != null
                        ? parent
                        : Path.of(usual.isEmpty() ? System.getProperty("java.io.tmpdir") : usual));
    }
}
