package io.metastore.engine.delta;

/** A delta or its base is not what was encoded. */
public final class DamagedDeltaException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DamagedDeltaException(String what) {
        super("a delta " + what);
    }
}
