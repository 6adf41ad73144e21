package io.metastore.engine;

/**
 * The engine cannot read or write its files, because of damage, a full disk or a device error. The
 * message names the file if it is known. After a failed {@link WriteBatch#commit} the member must
 * stop and write nothing more.
 */
public final class EngineException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean damage;

    public EngineException(String message, Throwable cause) {
        this(message, cause, false);
    }

    /**
     * @param damage whether the files are certainly damaged
     */
    public EngineException(String message, Throwable cause, boolean damage) {
        super(message, cause);
        this.damage = damage;
    }

    public EngineException(String message) {
        super(message);
        this.damage = false;
    }

    /** Whether the files are certainly damaged, so that another start would not help. */
    public boolean isDamage() {
        return damage;
    }
}
