package io.metastore.node.traffic;

/** What one step of a request adds to a row. */
record Amount(long requests, long writes, long bytes, long events) {
    static final Amount NOTHING = ofBytes(0);

    static Amount ofRequest(boolean writes, long bytes) {
        return new Amount(1, writes ? 1 : 0, bytes, 0);
    }

    static Amount ofBytes(long bytes) {
        return new Amount(0, 0, bytes, 0);
    }

    /** Two parts of the same request, which stays one request. */
    Amount join(Amount other) {
        return new Amount(
                Math.max(requests, other.requests),
                Math.max(writes, other.writes),
                bytes + other.bytes,
                events + other.events);
    }

    Amount plus(Amount other) {
        return new Amount(
                requests + other.requests,
                writes + other.writes,
                bytes + other.bytes,
                events + other.events);
    }

    long[] figures() {
        return new long[] {requests, writes, bytes, events};
    }
}
