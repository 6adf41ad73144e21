package io.metastore.node.traffic;

/**
 * Who causes traffic.
 *
 * @param host the address without the port
 * @param address the address with the port
 * @param api the interface that the client uses
 */
public record Client(String user, String host, String address, String api) {
    /** All connections of this user from this host. */
    Client withoutConnection() {
        return new Client(user, host, host, "");
    }

    boolean isNamed(String name) {
        return name.equals(user) || name.equals(host) || name.equals(address);
    }
}
