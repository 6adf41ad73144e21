package io.metastore.quarkus.deployment;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/** The process of a member on free local ports. */
final class MemberProcess {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration REQUEST_MAX = Duration.ofSeconds(10);
    private static final Duration END_MAX = Duration.ofSeconds(30);
    private static final int LINES_SHOWN = 10;

    /** Settings for other members, which must not affect this one. */
    private static final Pattern SETTING =
            Pattern.compile("ETCD_.*|METASTORE_(?!JAVA_OPTS$).*|QUARKUS_.*");

    /**
     * Runs a command until its input ends, which is when this JVM ends, even if it is killed. The
     * application needs the member until then, to free its locks. Ctrl-C reaches only the first
     * shell, because shells protect what they run in the background. Then deletes the directory.
     */
    private static final String UNTIL_INPUT_ENDS =
            """
            exec 3<&0
            "$@" </dev/null 3<&- &
            member=$!
            {
                cat <&3 >/dev/null
                kill "$member"
                left=300
                while [ "$left" -gt 0 ] && kill -0 "$member"; do sleep 0.1; left=$((left - 1)); done
                rm -rf "$0"
            } >/dev/null 2>&1 &
            wait "$member"
            """;

    private final Process process;
    private final String url;

    /** Open from the start, because the directory is deleted as soon as the member ends. */
    private final InputStream log;

    private MemberProcess(Process process, String url, InputStream log) {
        this.process = process;
        this.url = url;
        this.log = log;
    }

    /**
     * Starts a member without waiting for it.
     *
     * @param directory for its data and output; deleted when the member has ended
     */
    static MemberProcess start(List<String> program, Path directory) throws IOException {
        List<String> urls = freeUrls();
        String clients = urls.get(0);
        String peers = urls.get(1);
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", UNTIL_INPUT_ENDS, directory.toString()));
        command.addAll(program);
        command.addAll(
                List.of(
                        "server",
                        "--storage=memory",
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-client-urls=" + clients,
                        "--advertise-client-urls=" + clients,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=default=" + peers));
        Path log = Files.createFile(directory.resolve("log"));
        var builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(SETTING.asMatchPredicate());
        builder.redirectErrorStream(true).redirectOutput(log.toFile());
        InputStream output = Files.newInputStream(log);
        try {
            return new MemberProcess(builder.start(), clients, output);
        } catch (IOException e) {
            output.close();
            throw e;
        }
    }

    private static List<String> freeUrls() throws IOException {
        // Both sockets stay open until both ports are known, so that the ports differ.
        try (var first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return List.of(
                    "http://127.0.0.1:" + first.getLocalPort(),
                    "http://127.0.0.1:" + second.getLocalPort());
        }
    }

    /** Its client URL. */
    String url() {
        return url;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Waits until the member is healthy. Returns false if it ends before, or takes too long. */
    boolean awaitReady(Duration max) {
        long start = System.nanoTime();
        while (process.isAlive() && System.nanoTime() - start < max.toNanos()) {
            if (isHealthy()) {
                return true;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return false;
    }

    private boolean isHealthy() {
        try {
            var connection =
                    (HttpURLConnection) URI.create(url + "/health").toURL().openConnection();
            connection.setConnectTimeout((int) REQUEST_MAX.toMillis());
            connection.setReadTimeout((int) REQUEST_MAX.toMillis());
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException e) {
            return false;
        }
    }

    /** Stops the member, or kills it if that takes too long. */
    void end() throws IOException {
        log.close();
        process.getOutputStream().close();
        try {
            if (process.waitFor(END_MAX.toSeconds(), TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** The end of its output. Call it once, before {@link #end}. */
    String lastLines() throws IOException {
        List<String> lines =
                new String(log.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        return String.join(
                "\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
    }
}
