package io.metastore.node.settings;

/** The settings stay as they are. The message says why, and has no secret. */
public final class SettingsRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SettingsRejectedException(String message) {
        super(message, null, false, false);
    }
}
