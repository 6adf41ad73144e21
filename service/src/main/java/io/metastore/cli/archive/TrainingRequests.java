package io.metastore.cli.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.metastore.cli.bench.BenchCommand;
import io.metastore.cli.command.ToolRunner;
import io.metastore.cli.flags.Terminal;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ToolContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A small set of requests that loads most of the classes that clients need. */
final class TrainingRequests {
    private static final long START_SECONDS_MAX = 300;

    private final TrainingMember member;
    private final BooleanSupplier alive;

    /**
     * @param alive whether the member runs
     */
    TrainingRequests(TrainingMember member, BooleanSupplier alive) {
        this.member = member;
        this.alive = alive;
    }

    /**
     * Sends all requests.
     *
     * @param tools the class archive to write for commands
     */
    void send(Path tools) {
        awaitHealth();
        for (String path : List.of("/readyz?verbose", "/metrics", "/version")) {
            expectOk(path, "");
        }
        expectOk("/v3/kv/put", "{\"key\":\"Zm9v\",\"value\":\"YmFy\"}");
        expectOk("/v3/kv/range", "{\"key\":\"Zm9v\"}");
        ToolTraining.run(tools, member);
        watch();
        // What an API server of Kubernetes does first: an update that fails, and a compaction.
        expectOk(
                "/v3/kv/txn",
                "{\"compare\":[{\"key\":\"YQ==\",\"target\":\"MOD\",\"modRevision\":1}],"
                        + "\"success\":[{\"requestPut\":{\"key\":\"YQ==\"}}],"
                        + "\"failure\":[{\"requestRange\":{\"key\":\"YQ==\"}}]}");
        expectOk("/v3/kv/compaction", "{\"revision\":10,\"physical\":true}");
    }

    /**
     * Puts and watches over gRPC. More requests would cost more time in each build than they save
     * at a start.
     */
    private void watch() {
        var nowhere = new PrintWriter(Writer.nullWriter());
        var console = new Console(nowhere, nowhere);
        List<String> watch = new ArrayList<>(List.of("watch", "--total=10", "--no-progress"));
        watch.addAll(member.plainClient());
        int failed =
                new ToolRunner(ToolContext.of(console), Terminal.ofProcess(Map.of()))
                        .run(BenchCommand.command(), watch);
        if (failed != 0) {
            throw new TrainingFailure("the watch ended with " + failed);
        }
    }

    /** Waits until the member is healthy. On a slow machine, it listens before it has a leader. */
    private void awaitHealth() {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
        while (status("/health", "") != HttpURLConnection.HTTP_OK) {
            if (!alive.getAsBoolean() || System.nanoTime() - deadline > 0) {
                throw new TrainingFailure("the member is not healthy");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private void expectOk(String path, String body) {
        int status = status(path, body);
        if (status != HttpURLConnection.HTTP_OK) {
            throw new TrainingFailure(path + " answered " + status);
        }
    }

    /** Returns the HTTP status, or 0 without a response. A request without a body is a GET. */
    private int status(String path, String body) {
        try {
            var connection =
                    (HttpURLConnection)
                            URI.create(member.plainUrl() + path).toURL().openConnection();
            if (!body.isEmpty()) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(body.getBytes(UTF_8));
            }
            return connection.getResponseCode();
        } catch (IOException e) {
            return 0;
        }
    }
}
