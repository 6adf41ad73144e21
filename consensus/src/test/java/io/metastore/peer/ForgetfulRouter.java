package io.metastore.peer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes connections on to a port, and can swallow all that is sent over those it has. */
public final class ForgetfulRouter implements AutoCloseable {
    private final ServerSocket door;
    private final int port;
    private final List<Passage> passages = new CopyOnWriteArrayList<>();

    public ForgetfulRouter(int port) throws IOException {
        this.port = port;
        this.door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    public int port() {
        return door.getLocalPort();
    }

    /** Neither end learns of it. New connections work. */
    public void forgetConnections() {
        passages.forEach(passage -> passage.forgotten = true);
    }

    private void accept() throws IOException {
        while (true) {
            Socket near = door.accept();
            try {
                pass(near, new Socket(InetAddress.getLoopbackAddress(), port));
            } catch (IOException e) {
                // Nobody listens yet. The other end tries again.
                near.close();
            }
        }
    }

    private void pass(Socket near, Socket far) {
        var passage = new Passage(near, far);
        passages.add(passage);
        start(() -> passage.copy(near, far));
        start(() -> passage.copy(far, near));
    }

    @Override
    public void close() throws IOException {
        door.close();
        for (Passage passage : passages) {
            passage.near.close();
            passage.far.close();
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void start(Work work) {
        var thread =
                new Thread(
                        () -> {
                            try {
                                work.run();
                            } catch (IOException e) {
                                // A socket was closed.
                            }
                        },
                        "router");
        thread.setDaemon(true);
        thread.start();
    }

    private static final class Passage {
        private final Socket near;
        private final Socket far;
        private volatile boolean forgotten;

        Passage(Socket near, Socket far) {
            this.near = near;
            this.far = far;
        }

        void copy(Socket from, Socket to) throws IOException {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] chunk = new byte[64 * 1024];
            for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
                if (!forgotten) {
                    out.write(chunk, 0, count);
                }
            }
            if (!forgotten) {
                to.close();
            }
        }
    }
}
