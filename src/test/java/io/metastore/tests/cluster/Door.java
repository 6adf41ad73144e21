package io.metastore.tests.cluster;

import io.metastore.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * The address at which the other members reach a member. It forwards their connections to the
 * member's own port if the links allow it.
 */
final class Door implements AutoCloseable {
    private static final int BACKLOG = 64;

    private final String member;
    private final int peerPort;
    private final Links links;
    private final BiFunction<Integer, Integer, Optional<String>> sourceOf;
    private final ServerSocket server;
    private volatile boolean swallowing;
    private final Set<PassedConnection> connections = ConcurrentHashMap.newKeySet();

    /**
     * Opens it on a port.
     *
     * @param sourceOf the name of the member that has a connection between two ports
     */
    Door(
            String member,
            int peerPort,
            Links links,
            BiFunction<Integer, Integer, Optional<String>> sourceOf) {
        this.member = member;
        this.peerPort = peerPort;
        this.links = links;
        this.sourceOf = sourceOf;
        try {
            server = new ServerSocket();
            server.setReuseAddress(true);
            server.bind(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.next()), BACKLOG);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Daemon.start("door of " + member, this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket accepted = server.accept();
                Daemon.start("door of " + member + " pass", () -> pass(accepted));
            } catch (IOException e) {
                // The port was closed, or there are too many open files. The other member tries
                // again.
                continue;
            }
        }
    }

    private void pass(Socket accepted) {
        Optional<String> source = sourceOf.apply(accepted.getPort(), port());
        if (source.isEmpty()) {
            Sockets.close(accepted);
            return;
        }
        Link link = new Link(source.get(), member);
        PassedConnection connection = new PassedConnection(link, links, accepted);
        connections.add(connection);
        if (swallowing) {
            connection.lose();
        }
        try {
            connection.run(peerPort);
        } finally {
            connections.remove(connection);
        }
    }

    /** Closes the connections over links that reject connections. */
    void closeRefused() {
        List.copyOf(connections).stream()
                .filter(PassedConnection::isRefused)
                .forEach(PassedConnection::close);
    }

    /** Closes the connections over links that are cut, and drops their buffered data. */
    void closeCut() {
        List.copyOf(connections).stream()
                .filter(PassedConnection::isCut)
                .forEach(PassedConnection::close);
    }

    /** Whatever is sent over the connections that there are now is swallowed. */
    void lose() {
        List.copyOf(connections).forEach(PassedConnection::lose);
    }

    /** The same for new connections too, until {@link #reopen}. */
    void swallow() {
        swallowing = true;
        lose();
    }

    void reopen() {
        if (swallowing) {
            swallowing = false;
            List.copyOf(connections).forEach(PassedConnection::close);
        }
    }

    boolean leadsTo(String name) {
        return member.equals(name);
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            connections.forEach(PassedConnection::close);
        }
    }
}
