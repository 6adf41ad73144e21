package io.metastore.engine.memory;

import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Makes two rows of a tenant with equal values share one copy again after they were read from a
 * file. Each value is returned once and then dropped, so the table shrinks while it is in use.
 */
final class SharedValues {
    private final Map<Value, Object> values = new HashMap<>();
    private final CRC32C checksum = new CRC32C();

    void add(int tenant, Object value) {
        values.put(keyOf(tenant, value), value);
    }

    /** Returns an equal value that was added before, or null. */
    @Nullable Object take(int tenant, byte[] value) {
        return values.remove(keyOf(tenant, value));
    }

    private Value keyOf(int tenant, Object value) {
        // Much faster than Arrays.hashCode, which takes one step per byte.
        checksum.reset();
        checksum.update(Version.view(value));
        return new Value(tenant, value, (int) checksum.getValue());
    }

    /** Comparable, so that deliberate hash collisions do not degrade the table to a list. */
    private static final class Value implements Comparable<Value> {
        private final int tenant;
        private final Object stored;
        private final int hash;

        Value(int tenant, Object stored, int hash) {
            this.tenant = tenant;
            this.stored = stored;
            this.hash = hash;
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Value value && hash == value.hash && compareTo(value) == 0;
        }

        @Override
        public int compareTo(Value other) {
            return tenant != other.tenant
                    ? Integer.compare(tenant, other.tenant)
                    : Version.view(stored).compareTo(Version.view(other.stored));
        }
    }
}
