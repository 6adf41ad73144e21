package io.metastore.cli.command;

import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A program that the user has named after a command. It uses the streams of the command. */
public final class ChildProcess {
    private static final long OBEY_SECONDS_MAX = 5;

    private final Process process;
    private final Terminal terminal;
    private final boolean inheritsOutput;

    private ChildProcess(Process process, Terminal terminal, boolean inheritsOutput) {
        this.process = process;
        this.terminal = terminal;
        this.inheritsOutput = inheritsOutput;
    }

    /**
     * Starts a program.
     *
     * @param variables additional environment variables
     */
    @SuppressWarnings("ReferenceEquality")
    public static ChildProcess start(
            List<String> command, Map<String, String> variables, Terminal terminal) {
        boolean inherits = terminal.out() == System.out;
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectInput(Redirect.INHERIT)
                        .redirectOutput(inherits ? Redirect.INHERIT : Redirect.PIPE)
                        .redirectError(Redirect.INHERIT);
        builder.environment().putAll(variables);
        try {
            return new ChildProcess(builder.start(), terminal, inherits);
        } catch (IOException e) {
            throw new CommandFailure(
                    "exec: \"%s\": executable file not found in $PATH".formatted(command.get(0)));
        }
    }

    /** Completes with the exit code. */
    public CompletableFuture<Integer> exit() {
        return process.onExit().thenApply(Process::exitValue);
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Waits for the end and returns the exit code. */
    public int await() {
        if (!inheritsOutput) {
            try {
                process.getInputStream().transferTo(terminal.out());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return exit().join();
    }

    /**
     * Asks the program and all programs that it has started to end. Ends them by force if they do
     * not obey within a few seconds.
     */
    public void stop() {
        List<ProcessHandle> all =
                Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(
                        all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, OBEY_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
        all.stream().filter(ProcessHandle::isAlive).forEach(ProcessHandle::destroyForcibly);
    }
}
