package io.metastore.cli.tool.feed;

import io.metastore.cli.tool.Console;
import io.metastore.log.ControlCharacters;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The log of a command that keeps running. Any thread. */
public final class AgentLog {
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Console console;
    private final AtomicLong failures = new AtomicLong();
    private final Set<String> logged = new HashSet<>();
    private long loggedSinceNanos = System.nanoTime();

    public AgentLog(Console console) {
        this.console = console;
    }

    public void log(String message) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        console.err().println(now + " " + ControlCharacters.escaped(message));
        console.err().flush();
    }

    /** Something failed that is tried again. The same failure is logged once a minute. */
    public synchronized void failed(String doing, Exception failure) {
        failures.incrementAndGet();
        String reason =
                failure instanceof IOException file ? Reasons.of(file) : failure.getMessage();
        String message = "cannot %s: %s".formatted(doing, reason == null ? failure : reason);
        if (System.nanoTime() - loggedSinceNanos > REPEAT_NANOS) {
            logged.clear();
            loggedSinceNanos = System.nanoTime();
        }
        if (logged.add(message)) {
            log(message);
        }
    }

    public long failures() {
        return failures.get();
    }
}
