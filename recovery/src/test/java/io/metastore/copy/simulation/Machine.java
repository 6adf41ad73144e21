package io.metastore.copy.simulation;

import io.metastore.copy.Platform;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Where an agent or a follower runs: a clock that may be wrong, a disk that may be full. */
final class Machine implements Platform {
    static final long EPOCH_MILLIS = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();

    final World world;
    long aheadMillis;
    long pausedUntil;
    boolean diskFull;
    long freeBytes = Long.MAX_VALUE;

    private final List<CompletableFuture<?>> threads = new ArrayList<>();

    Machine(World world) {
        this.world = world;
    }

    @Override
    public long wallMillis() {
        return EPOCH_MILLIS + world.now() + aheadMillis;
    }

    @Override
    public long steadyMillis() {
        return world.now();
    }

    @Override
    public <T> CompletableFuture<T> start(String name, Callable<T> work) {
        threads.removeIf(CompletableFuture::isDone);
        CompletableFuture<T> thread = world.start(name, () -> pausedUntil, work);
        threads.add(thread);
        return thread;
    }

    @Override
    public boolean await(CompletableFuture<?> event, long millis) {
        return world.await(event, millis);
    }

    @Override
    public OutputStream create(Path file) throws IOException {
        if (diskFull) {
            throw new IOException("No space left on device");
        }
        return Files.newOutputStream(file);
    }

    @Override
    public long freeBytes(Path file) {
        return freeBytes;
    }

    long threads() {
        return threads.stream().filter(thread -> !thread.isDone()).count();
    }

    /** Whatever a thread does from now on fails, because each request waits first. */
    void kill() {
        List.copyOf(threads).forEach(thread -> thread.cancel(true));
    }
}
