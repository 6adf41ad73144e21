package io.metastore.tests.tools;

import io.metastore.Ports;
import io.metastore.tests.client.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real S3 server, with the bucket {@value #BUCKET}. */
final class Minio implements AutoCloseable {
    static final String BUCKET = "backups";

    private static final String USER = "backup-user";
    private static final String PASSWORD = "backup-password";
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final int PROBE_MILLIS_MAX = 1_000;
    private static final long END_SECONDS_MAX = 10;

    private Process process;
    private final Path data;
    private final int port;

    private Minio(Process process, Path data, int port) {
        this.process = process;
        this.data = data;
        this.port = port;
    }

    /** Starts a server with its data and output in a directory. */
    static Minio start(Path directory) {
        return start(directory, Ports.next());
    }

    /** Starts it again after {@link #close}, with the same data and port. */
    void restart() {
        process = start(data.getParent(), port).process;
    }

    private static Minio start(Path directory, int port) {
        try {
            Path data = directory.resolve("minio");
            // Each directory is a bucket.
            Files.createDirectories(data.resolve(BUCKET));
            ProcessBuilder builder =
                    new ProcessBuilder(
                                    System.getProperty("e2e.minio"),
                                    "server",
                                    "--address",
                                    "127.0.0.1:" + port,
                                    "--console-address",
                                    "127.0.0.1:" + Ports.next(),
                                    data.toString())
                            .redirectErrorStream(true)
                            .redirectOutput(directory.resolve("minio.log").toFile());
            builder.environment()
                    .putAll(
                            Map.of(
                                    "MINIO_ROOT_USER",
                                    USER,
                                    "MINIO_ROOT_PASSWORD",
                                    PASSWORD,
                                    "MINIO_BROWSER",
                                    "off",
                                    "MINIO_UPDATE",
                                    "off"));
            Minio minio = new Minio(builder.start(), data, port);
            Await.until("minio answers", START_MAX, minio::isReady);
            return minio;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isReady() {
        try {
            HttpURLConnection probe =
                    (HttpURLConnection)
                            URI.create(endpoint() + "/minio/health/ready").toURL().openConnection();
            probe.setConnectTimeout(PROBE_MILLIS_MAX);
            probe.setReadTimeout(PROBE_MILLIS_MAX);
            return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException e) {
            return false;
        }
    }

    int port() {
        return port;
    }

    String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /** The environment variables that the tools need. */
    Map<String, String> environment() {
        return Map.of(
                "AWS_ENDPOINT_URL_S3", endpoint(),
                "AWS_ACCESS_KEY_ID", USER,
                "AWS_SECRET_ACCESS_KEY", PASSWORD);
    }

    /** Whether the bucket contains the object or a part of it. */
    boolean holds(String key) {
        return Files.exists(data.resolve(BUCKET).resolve(key));
    }

    /** The number of uploads that were neither completed nor aborted. */
    long openUploads() {
        Path uploads = data.resolve(".minio.sys").resolve("multipart");
        if (!Files.exists(uploads)) {
            return 0;
        }
        try (Stream<Path> all = Files.walk(uploads)) {
            return all.filter(path -> path.getFileName().toString().startsWith("part.")).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(END_SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
