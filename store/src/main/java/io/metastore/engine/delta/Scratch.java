package io.metastore.engine.delta;

/** An array that is used again and again, so that large values leave no garbage. One thread. */
public final class Scratch {
    private byte[] array = {};

    /** Returns an array of at least this size, with any content. */
    public byte[] atLeast(int bytes) {
        if (array.length < bytes) {
            array = new byte[bytes + bytes / 4];
        }
        return array;
    }
}
