package io.metastore.engine.memory;

import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A large value of LATEST or HISTORY. Its bytes never change, but the writer may store them in
 * another form. All states that have the version see that at once, so a reader looks at the form
 * only once. The static methods take whatever a leaf holds: a version or an array.
 */
final class Version {
    final int length;

    /** An array, a {@link SlabValue} or a {@link DeltaValue}. */
    volatile Object form;

    // The fields below are confined to the writer.

    /** How many rows of the newest state have it. */
    int rows;

    /** How many of these are in LATEST. */
    int latestRows;

    /** A state can only reach it, also as a base, if so many slabs had been begun by then. */
    long since;

    Version(int length, Object form, long since) {
        this.length = length;
        this.form = form;
        this.since = since;
    }

    static int length(Object stored) {
        return stored instanceof Version version ? version.length : ((byte[]) stored).length;
    }

    static byte[] bytes(Object stored) {
        return bytes(stored, byte[]::new);
    }

    /**
     * Returns an array that begins with the value. The caller must not modify it.
     *
     * @param room gives an array of at least some length, if the value is in none
     */
    static byte[] bytes(Object stored, IntFunction<byte[]> room) {
        Object form = formOf(stored);
        if (form instanceof SlabValue value) {
            return value.copyTo(room.apply(value.length));
        }
        if (form instanceof DeltaValue delta) {
            return delta.rebuild(length(stored), room);
        }
        return (byte[]) form;
    }

    /** The value, without a copy if it is whole. The caller must not modify the bytes. */
    static ByteBuffer view(Object stored) {
        Object form = formOf(stored);
        return SlabValue.view(form instanceof DeltaValue ? bytes(stored) : form);
    }

    /** Null if the value is whole. */
    static @Nullable DeltaValue delta(Object stored) {
        return formOf(stored) instanceof DeltaValue delta ? delta : null;
    }

    private static Object formOf(Object stored) {
        return stored instanceof Version version ? version.form : stored;
    }
}
