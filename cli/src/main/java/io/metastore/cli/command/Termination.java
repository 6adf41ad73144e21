package io.metastore.cli.command;

import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Terminal;
import io.metastore.cli.tool.ExitHook;

/**
 * Cleans up when the user presses Ctrl-C or the process is asked to end. As for etcdctl, the exit
 * code is then 0, unless the command still waits for a lock or a leadership.
 */
public final class Termination implements AutoCloseable {
    private final ExitHook hook;
    private volatile Runnable first = () -> {};
    private volatile boolean waiting = true;

    /**
     * @param cleanUp runs before the process ends; must not block for long
     */
    public Termination(Terminal terminal, Runnable cleanUp) {
        hook =
                new ExitHook(
                        () -> {
                            first.run();
                            cleanUp.run();
                            if (waiting) {
                                terminal.note("Error: context canceled");
                            }
                            Runtime.getRuntime().halt(waiting ? ExitCode.FAILURE : ExitCode.OK);
                        });
    }

    /** The command has what it waited for. */
    public void waited() {
        waiting = false;
    }

    /** Adds something that must happen before the clean-up. */
    public void first(Runnable step) {
        first = step;
    }

    /**
     * The command ends normally and cleans up itself. Does not return if the process is already
     * ending: the clean-up makes the command fail, and people need not know why.
     */
    @Override
    public void close() {
        hook.close();
    }
}
