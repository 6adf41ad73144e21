package com.google.protobuf;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Takes the place of SOFAJRaft's class of this name under quarkus:dev. That one calls
 * package-private methods of protobuf, so both libraries need the same class loader. But SOFAJRaft
 * must be reloaded with our classes to find our transport, while protobuf stays with Quarkus.
 */
public final class ZeroByteStringHelper {
    private ZeroByteStringHelper() {}

    public static ByteString wrap(byte[] bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    public static ByteString wrap(byte[] bytes, int offset, int length) {
        return UnsafeByteOperations.unsafeWrap(bytes, offset, length);
    }

    public static ByteString wrap(ByteBuffer bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    public static byte[] getByteArray(ByteString bytes) {
        return bytes.toByteArray();
    }

    public static ByteString concatenate(ByteString left, ByteString right) {
        return left.concat(right);
    }

    public static ByteString concatenate(List<ByteBuffer> parts) {
        return ByteString.copyFrom(parts.stream().map(ZeroByteStringHelper::wrap).toList());
    }
}
