package io.metastore.operator.reconcile;

/**
 * Retries failed reconciliations without a limit. By default, the SDK gives up after five attempts
 * until the resource changes.
 */
public final class Retries {
    public static final int UNBOUNDED = Integer.MAX_VALUE;
    public static final long FIRST_MILLIS = 1_000;
    public static final long MAX_MILLIS = 10_000;

    private Retries() {}
}
