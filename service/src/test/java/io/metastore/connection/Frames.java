package io.metastore.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** What a client puts on the wire over HTTP/2, byte by byte. */
public final class Frames {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int WINDOW_UPDATE = 8;

    private static final int END_HEADERS = 4;
    private static final short INITIAL_WINDOW_SIZE = 4;

    /** POST http: / in HPACK's static table. */
    private static final byte[] POST = {(byte) 0x83, (byte) 0x86, (byte) 0x84};

    private Frames() {}

    public static ByteBuf start() {
        return Unpooled.wrappedBuffer(
                Unpooled.copiedBuffer(
                        "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", StandardCharsets.US_ASCII),
                frame(SETTINGS, 0, 0));
    }

    public static ByteBuf ping() {
        return frame(PING, 0, 0, new byte[Long.BYTES]);
    }

    /** The ping with which Go's gRPC sizes its window, or its answer. */
    static ByteBuf windowProbe(boolean answer) {
        return frame(PING, answer ? 1 : 0, 0, new byte[] {2, 4, 16, 16, 9, 14, 7, 7});
    }

    public static ByteBuf call(int stream) {
        return frame(HEADERS, END_HEADERS, stream, POST);
    }

    public static ByteBuf data(int stream, int bytes) {
        return frame(DATA, 0, stream, new byte[bytes]);
    }

    /** The beginning of a gRPC message of the given length. */
    public static ByteBuf beginning(int stream, int length, int bytes) {
        return frame(DATA, 0, stream, ByteBuffer.allocate(bytes).putInt(1, length).array());
    }

    public static ByteBuf reset(int stream) {
        return frame(RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8});
    }

    public static ByteBuf windowUpdate(int stream) {
        return windowUpdate(stream, 1);
    }

    static ByteBuf windowUpdate(int stream, int bytes) {
        return frame(WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(4).putInt(bytes).array());
    }

    /** Sets the window of all streams. */
    static ByteBuf streamWindows(int bytes) {
        var setting = ByteBuffer.allocate(6).putShort(INITIAL_WINDOW_SIZE).putInt(bytes);
        return frame(SETTINGS, 0, 0, setting.array());
    }

    public static ByteBuf times(int count, IntFunction<ByteBuf> frame) {
        return Unpooled.wrappedBuffer(
                IntStream.range(0, count).mapToObj(frame).toArray(ByteBuf[]::new));
    }

    private static ByteBuf frame(int type, int flags, int stream, byte... payload) {
        return Unpooled.buffer()
                .writeMedium(payload.length)
                .writeByte(type)
                .writeByte(flags)
                .writeInt(stream)
                .writeBytes(payload);
    }
}
