package io.metastore.node.limits;

import io.metastore.engine.Engine;
import io.metastore.metrics.Meters;
import io.metastore.sharing.HeapShares;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Keeps the sum of all {@link HeapShares} within the heap. Each share has its own limit, but they
 * do not fit if all are full. Two can give way without losing anything: first messages get up to
 * half less, so that clients wait longer, and then slow snapshots lose their earlier states. One
 * thread balances.
 */
final class HeapLedger {
    /** What takes memory and cannot give way. */
    enum Use {
        PROGRAM,
        STATE,
        LOG,
        UNSYNCED,
        UNCOMMITTED,
        INDEXES,
        USERS,
        LEASES,
        TENANTS,
        CACHES,
        BACKUPS,
        WATCHES,
        CONNECTIONS
    }

    private final long heapBytes;
    private final ToLongFunction<Use> usedBytes;
    private final MessageMemory messages;
    private final Engine engine;

    HeapLedger(
            long heapBytes, ToLongFunction<Use> usedBytes, MessageMemory messages, Engine engine) {
        this.heapBytes = heapBytes;
        this.usedBytes = usedBytes;
        this.messages = messages;
        this.engine = engine;
    }

    /** To be called several times a second. */
    void balance() {
        // Whoever sets a higher limit for messages does not expect it to be used up.
        long messageBytes =
                Math.min(
                        messages.bytesMax(),
                        HeapShares.messageBytes(heapBytes, usedBytes.applyAsLong(Use.STATE) > 0));
        long spare = heapBytes - messageBytes - Stream.of(Use.values()).mapToLong(usedBytes).sum();
        engine.limitOldStates(spare + messageBytes / 2);
        messages.lend(engine.oldStatesBytes() - spare);
    }

    void measure(Meters meters) {
        for (Use use : Use.values()) {
            meters.gauge(
                    "metastore_memory_ledger_bytes",
                    "Memory that is counted against the heap, besides messages and earlier states.",
                    () -> usedBytes.applyAsLong(use),
                    "use",
                    use.name().toLowerCase(Locale.ROOT));
        }
        meters.gauge(
                "metastore_message_memory_lent_bytes",
                "The part of the memory for messages that other uses of the heap have taken.",
                messages::lentBytes);
    }
}
