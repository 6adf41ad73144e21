package io.metastore.engine;

/**
 * How an engine holds up commits because its work in the background has fallen behind.
 *
 * @param stalled whether it delays or stops them now
 * @param waitedMicros how long they have waited since the state was opened or replaced. A wait
 *     counts when it has ended
 */
public record WriteStalls(boolean stalled, long waitedMicros) {
    public static final WriteStalls NONE = new WriteStalls(false, 0);
}
