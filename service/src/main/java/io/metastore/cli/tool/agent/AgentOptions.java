package io.metastore.cli.tool.agent;

import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.copy.AgentLog;
import io.metastore.copy.Health;
import io.metastore.copy.Site;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the commands that keep running. */
public final class AgentOptions {
    @Option(
            names = "--spool-bytes",
            paramLabel = "<n>",
            description =
                    "How many changes may wait in --work-dir until they can be passed on (8589934592).")
    private long spoolBytes = 8L << 30;

    @Option(
            names = "--listen-metrics-url",
            paramLabel = "<url>",
            description = "Serve /metrics and /readyz here, such as http://127.0.0.1:2381.")
    private @Nullable URI listen;

    public long spoolBytes() {
        if (spoolBytes <= 0) {
            throw new ToolUsageException("--spool-bytes must be positive");
        }
        return spoolBytes;
    }

    public static AgentLog log(Site site, Console console) {
        return new AgentLog(site.host(), line -> console.err().printf("%s%n", line).flush());
    }

    /** Null without {@code --listen-metrics-url}. */
    public @Nullable StatusServer serve(Health status, AgentLog log) {
        StatusServer server = StatusServer.at(listen, status);
        if (server != null) {
            log.log("serving /metrics and /readyz on port " + server.port());
        }
        return server;
    }
}
