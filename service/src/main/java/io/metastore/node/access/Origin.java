package io.metastore.node.access;

import io.metastore.tracing.RequestTrace;

/**
 * Where a request came from, for the audit log, for traces and for measurements of the traffic.
 *
 * @param address the client's address and port, or empty if there is none
 * @param api the interface that the client used: {@code grpc}, {@code gateway} or {@code rest}
 * @param trace learns where the time of the request goes
 * @param authority the host and the port that the client has asked for; may be empty
 */
public record Origin(String address, String api, RequestTrace trace, String authority) {
    /** The member itself. */
    public static final Origin MEMBER = new Origin("", "member");

    /** A client that nobody had a reason to look at when its call began. */
    public static final Origin UNKNOWN = new Origin("", "");

    /** Of a request that is not traced. */
    public Origin(String address, String api) {
        this(address, api, RequestTrace.NONE);
    }

    public Origin(String address, String api, RequestTrace trace) {
        this(address, api, trace, "");
    }

    boolean isKnown() {
        return !api.isEmpty();
    }

    /** The address without the port. */
    public String host() {
        int port = address.lastIndexOf(':');
        return port < 0 ? address : address.substring(0, port);
    }
}
