package io.metastore.node.kv;

/** Memory for messages, for tests that are not about it. */
public final class AmpleMemory {
    private AmpleMemory() {}

    public static MessageMemory create() {
        return new MessageMemory(Integer.MAX_VALUE, 0, 0, () -> 0);
    }

    public static MessageMemory.Reservation open() {
        return create().open();
    }
}
