package io.metastore.tests.releases;

import io.metastore.tests.client.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The peer ports of a recorded cluster. They are in its data, so each test that opens it needs the
 * same ones. They are below the ports that other tests choose, and a socket on the port before them
 * makes tests of the same recording wait for each other, also in other processes.
 */
final class RecordedPorts implements AutoCloseable {
    private static final int FIRST = 7_500;
    private static final int BLOCKS = 100;
    private static final int BLOCK_PORTS = 4;
    private static final Duration TURN_MAX = Duration.ofMinutes(5);

    private final ServerSocket reservation;

    private RecordedPorts(ServerSocket reservation) {
        this.reservation = reservation;
    }

    static RecordedPorts reserve(String name) {
        int port = FIRST + BLOCK_PORTS * Math.floorMod(name.hashCode(), BLOCKS);
        return new RecordedPorts(
                Await.present("nobody listens at port " + port, TURN_MAX, () -> bind(port)));
    }

    private static Optional<ServerSocket> bind(int port) {
        try {
            return Optional.of(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (BindException taken) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Integer> ofMembers() {
        int port = reservation.getLocalPort();
        return List.of(port + 1, port + 2, port + 3);
    }

    /** The members must have ended. */
    @Override
    public void close() throws IOException {
        reservation.close();
    }
}
