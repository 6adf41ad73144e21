package io.metastore.engine;

/**
 * What an engine saves by storing superseded versions as deltas (ADR 0086). That differs between
 * members, so applying an entry must never depend on it. Any thread.
 */
public interface Deltas {
    /** For an engine that keeps whole values. */
    Deltas NONE =
            new Deltas() {

                @Override
                public boolean areEnabled() {
                    return false;
                }

                @Override
                public long savedBytes() {
                    return 0;
                }

                @Override
                public Deltas ofTenant(int number) {
                    return this;
                }
            };

    /** Whether the engine keeps deltas. */
    boolean areEnabled();

    /** What whole values would add to {@link Engine#sizeBytes}. The sum is the expanded size. */
    long savedBytes();

    /** The same for the rows of one tenant. */
    Deltas ofTenant(int number);
}
