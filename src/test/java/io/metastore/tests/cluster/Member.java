package io.metastore.tests.cluster;

import io.grpc.StatusRuntimeException;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Tenants;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One server process with its data and its output. The process is also stopped if this JVM exits
 * first. Used by one thread, except for {@link #client()}.
 */
public final class Member implements AutoCloseable {
    static final String READY = "ready to serve client requests";
    private static final Duration START_MAX = Duration.ofSeconds(120);
    private static final Duration STOP_MAX = Duration.ofSeconds(60);

    private final Product product;
    private final MemberConfig config;
    private final MemberLog log;
    private final Client administrator;
    private volatile Client client;
    private volatile @Nullable String tenant;
    private final Thread shutdownHook = new Thread(this::destroy);
    private @Nullable Process process;
    private boolean onRelease;

    Member(Product product, MemberConfig config) {
        this.product = product;
        this.config = config;
        this.log = new MemberLog(config.directories().log());
        this.administrator = new Client(config.endpoints().clientPort());
        this.client = administrator;
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /**
     * Starts the process with the existing data and returns immediately.
     *
     * @param moreFlags flags for this start only; they take precedence
     */
    public void start(String... moreFlags) {
        start(Map.of(), moreFlags);
    }

    /** The same with further environment variables. */
    public void start(Map<String, String> variables, String... moreFlags) {
        start(onRelease ? Product.release() : product.command(), variables, moreFlags);
    }

    /** From now on, each start is a {@link #startRelease}. */
    public void stayOnRelease() {
        onRelease = true;
    }

    /** Like {@link #start}, but with the released program that {@code -De2e.release} names. */
    public void startRelease(String... moreFlags) {
        start(Product.release(), Map.of(), moreFlags);
    }

    private void start(List<String> program, Map<String, String> variables, String... moreFlags) {
        if (isAlive()) {
            throw new IllegalStateException(name() + " runs already");
        }
        List<String> command = new ArrayList<>(config.directories().enter());
        command.addAll(program);
        command.addAll(config.flags());
        command.addAll(List.of(moreFlags));
        log.mark();
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(variables);
        try {
            process =
                    builder.redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.path().toFile()))
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the member reports that it is ready. */
    public void awaitReady() {
        try {
            Await.until(name() + " is ready", START_MAX, this::isReady);
        } catch (AssertionError e) {
            String tail = log.tail();
            // Both products then write the stacks of their threads to the log.
            signal("QUIT");
            throw new AssertionError(e.getMessage() + "\n" + tail, e);
        }
        Await.until(name() + " answers", START_MAX, this::answers);
    }

    /** Calls fail until the client has noticed that its old connection has ended. */
    private boolean answers() {
        client.reconnect();
        try {
            return client.status().hasHeader();
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    /** Waits until the member is ready or has exited. Returns whether it is ready. */
    public boolean awaitReadyOrEnd() {
        Await.until(name() + " is ready or has ended", START_MAX, () -> !isAlive() || saysReady());
        return isAlive();
    }

    private boolean saysReady() {
        return log.sinceMark().contains(READY);
    }

    private boolean isReady() {
        if (!isAlive()) {
            throw new IllegalStateException(
                    name() + " ended with " + exitCode() + " instead of serving:\n" + log.tail());
        }
        return saysReady();
    }

    /** Sends SIGKILL. */
    public void kill() {
        process().destroyForcibly();
        awaitExit();
    }

    /** Sends SIGTERM and waits for the process to exit. */
    public void stop() {
        process().destroy();
        awaitExit();
    }

    /** Suspends the process with SIGSTOP. Its connections stay open. */
    public void pause() {
        signal("STOP");
        Suspension.await(process().pid());
    }

    /** Sends SIGCONT after {@link #pause()}. */
    public void resume() {
        signal("CONT");
    }

    /** Waits for the process to exit and returns its exit code. */
    public int awaitExit() {
        return awaitExit(STOP_MAX);
    }

    /**
     * Waits for the process to exit and returns its exit code.
     *
     * @param max the time that it needs on a quiet machine
     */
    public int awaitExit(Duration max) {
        try {
            Duration patience = Await.patience(max);
            if (!process().waitFor(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError(name() + " did not end within " + patience);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        return exitCode();
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    long pid() {
        return process().pid();
    }

    public String name() {
        return config.name();
    }

    public int clientPort() {
        return config.endpoints().clientPort();
    }

    public String clientUrl() {
        return "http://" + host() + ":" + clientPort();
    }

    /** The host that clients of the scenario ask for. */
    public String host() {
        String name = tenant;
        return name == null ? "127.0.0.1" : Tenants.host(name);
    }

    public String peerUrl() {
        return config.endpoints().peerUrl();
    }

    /**
     * Creates the data directory of this member from a snapshot. The member must not have been
     * started before.
     */
    public void restore(Path snapshot, String... moreFlags) {
        restore(product.restorer(), snapshot, moreFlags);
    }

    private void restore(Tool restorer, Path snapshot, String... moreFlags) {
        List<String> arguments = new ArrayList<>(List.of("snapshot", "restore"));
        arguments.add(snapshot.toString());
        arguments.addAll(config.identity());
        arguments.addAll(List.of(moreFlags));
        restorer.run(arguments);
    }

    /** Restores with the program of {@link #startRelease}. */
    public void restoreWithRelease(Path snapshot) {
        restore(Tool.RELEASE, snapshot);
    }

    public Path dataDir() {
        return config.directories().data();
    }

    public MemberLog log() {
        return log;
    }

    /** A client of this member only. It still works after restarts. */
    public Client client() {
        return client;
    }

    /** Like {@link #client()}, with a connection of its own. The caller closes it. */
    public Client connect() {
        return new Client(clientPort(), host(), null);
    }

    /** The same for a tenant that has a host name. */
    public Client connect(String tenantName) {
        return new Client(clientPort(), Tenants.host(tenantName), null);
    }

    /** A client of the tenant "default" that has not signed in. */
    public Client administrator() {
        return administrator;
    }

    /** From now on, {@link #client()} and {@link #clientUrl()} lead to this tenant. */
    void enter(String name) {
        tenant = name;
        client = connect();
    }

    /** Makes {@link #client()} send a token with every call. Only once. */
    public void signIn(String token) {
        client = client.signedIn(token);
    }

    @Override
    public void close() {
        client.close();
        administrator.close();
        end();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }

    /** Kills the process if it runs. */
    void end() {
        if (isAlive()) {
            kill();
        }
    }

    private void destroy() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    private int exitCode() {
        return process().exitValue();
    }

    private Process process() {
        if (process == null) {
            throw new IllegalStateException(name() + " was never started");
        }
        return process;
    }

    private void signal(String name) {
        try {
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + process().pid())
                    .inheritIO()
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return product + " " + name() + " at " + clientUrl();
    }
}
