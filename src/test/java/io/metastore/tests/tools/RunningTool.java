package io.metastore.tests.tools;

import io.metastore.tests.cluster.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A running command. */
final class RunningTool implements AutoCloseable {
    private static final long SECONDS_MAX = 240;
    private static final String PATIENCE = "60s";

    private final Process process;
    private final Path out;
    private final Path err;

    private RunningTool(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /**
     * Starts the packaged program.
     *
     * @param scratch a directory for its output
     */
    static RunningTool start(Path scratch, String... arguments) {
        return start(scratch, Map.of(), arguments);
    }

    /** The same with environment variables. */
    static RunningTool start(Path scratch, Map<String, String> environment, String... arguments) {
        List<String> command = new ArrayList<>(Program.command());
        command.addAll(List.of(arguments));
        try {
            Path out = Files.createTempFile(scratch, "tool", ".out");
            Path err = Files.createTempFile(scratch, "tool", ".err");
            ProcessBuilder builder =
                    new ProcessBuilder(command)
                            .redirectOutput(out.toFile())
                            .redirectError(err.toFile());
            // A busy machine may need longer than the default of five seconds.
            builder.environment().put("ETCDCTL_COMMAND_TIMEOUT", PATIENCE);
            builder.environment().put("ETCDCTL_DIAL_TIMEOUT", PATIENCE);
            builder.environment().putAll(environment);
            return new RunningTool(builder.start(), out, err);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its standard output so far. */
    String out() {
        return text(out);
    }

    /** Its error output so far. */
    String err() {
        return text(err);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Sends SIGHUP. */
    void hangUp() throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -HUP " + process.pid()).start().waitFor();
    }

    /** Interrupts it, like Ctrl-C. */
    void terminate() {
        process.destroy();
    }

    Tool awaitEnd() {
        try {
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new AssertionError(process.info() + " did not end: " + err());
            }
            return new Tool(process.exitValue(), text(out), err());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills it. Afterwards, it no longer writes to its files. */
    @Override
    public void close() {
        try {
            process.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
