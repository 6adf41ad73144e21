package io.metastore.cli.tool;

/** Invalid combination of options. The message is shown to the user. */
public final class ToolUsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ToolUsageException(String message) {
        super(message);
    }
}
