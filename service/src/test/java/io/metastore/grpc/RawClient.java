package io.metastore.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vertx.core.buffer.Buffer;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A client over HTTP/2 that only reads when it is told to, and permits any amount of data. */
public final class RawClient implements AutoCloseable {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int WINDOW_UPDATE = 8;

    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final int WINDOW = 1 << 30;

    private final Socket socket;
    private final DataInputStream input;

    RawClient(int port) throws IOException {
        this(new Socket(), port);
    }

    /**
     * @param socket not connected yet
     */
    public RawClient(Socket socket, int port) throws IOException {
        this.socket = socket;
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress("127.0.0.1", port));
        input = new DataInputStream(socket.getInputStream());
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        Buffer window = Buffer.buffer().appendShort((short) INITIAL_WINDOW_SIZE).appendInt(WINDOW);
        send(SETTINGS, 0, 0, window);
        send(WINDOW_UPDATE, 0, 0, Buffer.buffer().appendInt(WINDOW));
    }

    /** Asks for a range. */
    void call(int stream, byte[] request) throws IOException {
        // POST and http in HPACK's static table
        Buffer headers = Buffer.buffer(new byte[] {(byte) 0x83, (byte) 0x86});
        header(headers, ":path", "/etcdserverpb.KV/Range");
        header(headers, ":authority", "localhost");
        header(headers, "content-type", "application/grpc");
        send(HEADERS, END_HEADERS, stream, headers);
        send(DATA, END_STREAM, stream, GrpcFixture.message(0, request));
    }

    /** Sends a GET with any scheme, whether or not the connection has TLS. */
    public void get(int stream, String scheme, String host, String path) throws IOException {
        Buffer headers = Buffer.buffer();
        header(headers, ":method", "GET");
        header(headers, ":scheme", scheme);
        header(headers, ":path", path);
        header(headers, ":authority", host);
        send(HEADERS, END_HEADERS | END_STREAM, stream, headers);
    }

    private static void header(Buffer headers, String name, String value) {
        headers.appendByte((byte) 0);
        headers.appendByte((byte) name.length()).appendString(name);
        headers.appendByte((byte) value.length()).appendString(value);
    }

    void reset(int stream) throws IOException {
        send(RST_STREAM, 0, stream, Buffer.buffer().appendInt(8));
    }

    private void send(int type, int flags, int stream, Buffer payload) throws IOException {
        Buffer frame = Buffer.buffer().appendMedium(payload.length());
        frame.appendByte((byte) type).appendByte((byte) flags).appendInt(stream);
        socket.getOutputStream().write(frame.appendBuffer(payload).getBytes());
    }

    /** The content of the next frame with data. */
    public String nextData() throws IOException {
        while (true) {
            int length = input.readUnsignedByte() << Short.SIZE | input.readUnsignedShort();
            int type = input.readUnsignedByte();
            input.skipNBytes(1 + Integer.BYTES);
            byte[] payload = input.readNBytes(length);
            if (type == DATA) {
                return new String(payload, US_ASCII);
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
