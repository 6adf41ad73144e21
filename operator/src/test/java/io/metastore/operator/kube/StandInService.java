package io.metastore.operator.kube;

import io.metastore.operator.manifest.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * Does for one service what kube-proxy does: each new connection to its address goes to the pod
 * that it selects then, and stays there. Any thread.
 */
final class StandInService implements AutoCloseable {
    private static final int BACKLOG = 50;

    private final ServerSocket listener;
    private volatile @Nullable String pod;

    StandInService(String address) {
        this(address, Ports.CLIENT);
    }

    /**
     * @param port 0 for a free one
     */
    StandInService(String address, int port) {
        try {
            listener = new ServerSocket(port, BACKLOG, InetAddress.getByName(address));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        inBackground(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Takes the address of the pod, or null if none is ready. */
    void select(@Nullable String address) {
        pod = address;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                inBackground(() -> connect(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void connect(Socket client) {
        String selected = pod;
        try (client;
                Socket server = selected == null ? null : new Socket(selected, Ports.CLIENT)) {
            if (server != null) {
                inBackground(() -> pass(client, server));
                pass(server, client);
            }
        } catch (IOException refused) {
            // The client sees its connection end.
        }
    }

    private static void pass(Socket from, Socket to) {
        try {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException reset) {
            // The other direction ends too.
        }
    }

    private static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "stand-in-service");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
