package io.metastore.cli.tool;

/**
 * Shows the status of an operation: on a terminal in one line that is overwritten, otherwise in a
 * new line each time. Used by one thread.
 */
public final class StatusLine implements AutoCloseable {
    private final ToolContext context;
    private final boolean shown;
    private int written;

    StatusLine(ToolContext context, boolean shown) {
        this.context = context;
        this.shown = shown;
    }

    /** Whether the status is shown at all. */
    public boolean isShown() {
        return shown;
    }

    /** Replaces the text. */
    public void show(String line) {
        if (!shown) {
            return;
        }
        if (context.redraws()) {
            context.terminal()
                    .status("\r" + line + " ".repeat(Math.max(0, written - line.length())));
            written = line.length();
        } else {
            context.terminal().status(line + "\n");
        }
    }

    /** Removes the line from the terminal. */
    @Override
    public void close() {
        if (written > 0) {
            context.terminal().status("\r" + " ".repeat(written) + "\r");
        }
    }
}
