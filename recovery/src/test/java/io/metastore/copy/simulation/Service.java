package io.metastore.copy.simulation;

import io.metastore.copy.AgentLog;
import io.metastore.copy.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A process on a machine of its own. */
abstract class Service {
    final World world;
    final Machine machine;
    final List<String> lines = new ArrayList<>();
    final AgentLog log;

    private final String name;
    private final Path directory;
    private @Nullable CompletableFuture<Boolean> process;

    Service(World world, String name, Path directory, Consumer<String> journal) {
        this.world = world;
        this.machine = new Machine(world);
        this.name = name;
        this.directory = directory;
        this.log =
                new AgentLog(
                        machine,
                        line -> {
                            lines.add(line);
                            journal.accept(name + " " + line);
                        });
    }

    /** Returns when the process ends for good. */
    abstract void run(Path work) throws IOException;

    /** Null until it serves one. */
    abstract @Nullable Health health();

    /** The process has ended. */
    abstract void forget();

    void start() {
        kill();
        process =
                machine.start(
                        name,
                        () -> {
                            Path work = Files.createTempDirectory(directory, name);
                            try {
                                run(work);
                            } catch (CancellationException e) {
                                throw e;
                            } catch (IOException | RuntimeException e) {
                                world.fail(new AssertionError(name + " has ended", e));
                            }
                            return true;
                        });
    }

    void kill() {
        machine.kill();
        process = null;
        forget();
    }

    boolean isRunning() {
        return process != null && !process.isDone();
    }

    boolean hasGivenUp() {
        return process != null && process.isDone();
    }

    boolean isReady() {
        Health health = health();
        return isRunning() && health != null && health.isReady();
    }

    String readiness() {
        Health health = health();
        return health == null ? "not started" : health.readiness();
    }

    double metric(String suffix) {
        return Objects.requireNonNull(health())
                .metrics()
                .lines()
                .filter(line -> !line.startsWith("#") && line.contains("_" + suffix + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                .findFirst()
                .orElseThrow();
    }
}
