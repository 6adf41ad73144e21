package io.metastore.engine.memory;

import com.google.protobuf.ByteString;
import io.metastore.engine.EngineException;
import io.metastore.engine.Outline;
import io.metastore.engine.delta.DamagedDeltaException;
import io.metastore.engine.delta.Delta;
import io.metastore.engine.delta.Scratch;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Version} in the form of a delta. It refers to its base as an object and not as a row, so
 * it stays readable in whatever order rows are deleted. Any thread.
 *
 * @param stored the delta, as {@link Slabs} has stored it
 * @param base null if the version is compressed by itself
 */
record DeltaValue(
        Object stored, @Nullable Version base, ByteString userKey, int tenant, int savedBytes) {
    /** The versions of a chain take turns in two arrays. */
    private record Buffers(Scratch even, Scratch odd, Scratch delta) {
        Buffers() {
            this(new Scratch(), new Scratch(), new Scratch());
        }
    }

    private static final ThreadLocal<Buffers> BUFFERS = ThreadLocal.withInitial(Buffers::new);

    /** A thread keeps no buffers for larger values. */
    private static final int KEPT_BYTES_MAX = 64 << 10;

    /** The delta. Throws {@link EngineException} if it is damaged, as all methods here do. */
    ByteBuffer verified() {
        ByteBuffer delta = SlabValue.view(stored);
        try {
            Delta.verify(delta);
        } catch (DamagedDeltaException e) {
            throw damage(e);
        }
        return delta;
    }

    Outline outline() {
        return new Outline(userKey, Delta.valueChecksum(verified()));
    }

    /** See {@link Version#bytes(Object, IntFunction)}. */
    byte[] rebuild(int length, IntFunction<byte[]> room) {
        byte[] target = room.apply(length);
        try {
            Delta.verifyValue(SlabValue.view(stored), build(length, target, BUFFERS.get(), 0));
        } catch (DamagedDeltaException e) {
            throw damage(e);
        }
        return target;
    }

    private ByteBuffer build(int length, byte[] target, Buffers buffers, int depth) {
        if (length > KEPT_BYTES_MAX) {
            BUFFERS.remove();
        }
        ByteBuffer source = base == null ? null : valueOf(base, buffers, depth + 1);
        ByteBuffer delta =
                stored instanceof SlabValue value
                        ? ByteBuffer.wrap(
                                value.copyTo(buffers.delta.atLeast(value.length)), 0, value.length)
                        : SlabValue.view(stored);
        return Delta.apply(delta, source, target);
    }

    private static ByteBuffer valueOf(Version version, Buffers buffers, int depth) {
        Object form = version.form;
        if (form instanceof DeltaValue delta) {
            Scratch turn = depth % 2 == 0 ? buffers.even : buffers.odd;
            return delta.build(version.length, turn.atLeast(version.length), buffers, depth);
        }
        return SlabValue.view(form);
    }

    private static EngineException damage(DamagedDeltaException cause) {
        return new EngineException("a version in memory is damaged: " + cause.getMessage(), cause);
    }
}
