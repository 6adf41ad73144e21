package io.metastore.connection;

/**
 * How much the clients may take of this member.
 *
 * @param connectionsMax open connections to one address that the member listens on
 * @param connectionsPerAddressMax the part of them that one address of a client may have
 * @param waitingPerAddressMax new connections of one address that wait for their event loops, and
 *     handshakes of TLS that wait to begin
 * @param openCallsMax calls in progress over HTTP/2, streams included
 * @param startMillisMax time for the first request, or for the beginning of HTTP/2
 * @param overheadBytesPerSecond what a client may send in addition to its requests on one HTTP/2
 *     connection
 */
public record ConnectionLimits(
        int connectionsMax,
        int connectionsPerAddressMax,
        int waitingPerAddressMax,
        int openCallsMax,
        long startMillisMax,
        int overheadBytesPerSecond) {
    /** Calls that a connection may always have open, even if its client reads no responses. */
    public static final int UNREAD_CALLS_MAX = 100;

    private static final int CONNECTIONS_MIN = 10_000;

    /** Heap for each connection that may be open. One with TLS takes less than a quarter of it. */
    private static final int HEAP_BYTES_PER_CONNECTION = 96 << 10;

    private static final int OPEN_CALLS_MIN = 10_000;

    /** Heap for each call that may be open. A call takes less than a tenth of it while it waits. */
    private static final int HEAP_BYTES_PER_CALL = 64 << 10;

    public ConnectionLimits {
        if (connectionsMax < 1
                || connectionsPerAddressMax < 1
                || waitingPerAddressMax < 1
                || openCallsMax < 1
                || startMillisMax < 1
                || overheadBytesPerSecond < 1) {
            throw new IllegalArgumentException("every limit of connections must be positive");
        }
    }

    /** The default for {@link #connectionsMax} with a heap of that size. */
    public static int connectionsMax(long heapBytes) {
        return (int)
                Math.min(
                        Integer.MAX_VALUE,
                        Math.max(CONNECTIONS_MIN, heapBytes / HEAP_BYTES_PER_CONNECTION));
    }

    /** The default for {@link #openCallsMax} with a heap of that size. */
    public static int openCallsMax(long heapBytes) {
        return (int) Math.min(Integer.MAX_VALUE, OPEN_CALLS_MIN + heapBytes / HEAP_BYTES_PER_CALL);
    }
}
