package io.metastore.tests.faults;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** The results of all writes, according to the clients. Thread-safe. */
public final class History {
    private final Map<Write, Long> acknowledged = new ConcurrentHashMap<>();
    private final Queue<Write> unknown = new ConcurrentLinkedQueue<>();
    private final AtomicInteger serial = new AtomicInteger();

    /** A number that no other write of this history has. */
    int nextNumber() {
        return serial.incrementAndGet();
    }

    void acknowledge(Write write, long revision) {
        acknowledged.put(write, revision);
    }

    /** The write failed or timed out. It may have been applied, may be applied later, or never. */
    void leaveUnknown(Write write) {
        unknown.add(write);
    }

    /** Acknowledged writes with their revisions. */
    Map<Write, Long> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    int acknowledgedCount() {
        return acknowledged.size();
    }

    int unknownCount() {
        return unknown.size();
    }
}
