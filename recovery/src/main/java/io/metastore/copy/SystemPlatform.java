package io.metastore.copy;

import io.metastore.disk.PrivateFiles;
import io.metastore.disk.SteadyOutput;
import io.metastore.jdk.Background;
import io.metastore.jdk.Threads;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** This machine. */
public final class SystemPlatform implements Platform {
    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long steadyMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public <T> CompletableFuture<T> start(String name, Callable<T> work) {
        var result = new CompletableFuture<T>();
        Thread thread =
                Threads.start(
                        name,
                        () -> {
                            try {
                                result.complete(work.call());
                            } catch (Exception | Error e) {
                                // Nobody reads the results of some threads, and others would only
                                // try again.
                                Background.reportError(e);
                                result.completeExceptionally(e);
                            }
                        });
        var _ =
                result.whenComplete(
                        (value, failure) -> {
                            if (result.isCancelled()) {
                                thread.interrupt();
                            }
                        });
        return result;
    }

    @Override
    public boolean await(CompletableFuture<?> event, long millis) {
        try {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            var _ = event.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            return event.isDone();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the thread was interrupted");
        }
    }

    @Override
    public OutputStream create(Path file) throws IOException {
        return Channels.newOutputStream(new SteadyOutput(PrivateFiles.create(file)));
    }

    @Override
    public long freeBytes(Path file) {
        // Some file systems report no sizes.
        return file.toFile().getTotalSpace() == 0 ? Long.MAX_VALUE : file.toFile().getUsableSpace();
    }
}
