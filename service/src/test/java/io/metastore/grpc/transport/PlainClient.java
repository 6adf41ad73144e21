package io.metastore.grpc.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;

/** A gRPC client that decides on each frame. No TLS, and only messages that fit in one frame. */
final class PlainClient implements AutoCloseable {
    private static final int SILENCE_MILLIS_MAX = 60_000;

    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final DefaultHttp2HeadersEncoder headers = new DefaultHttp2HeadersEncoder();
    private final ByteBuf unsent = Unpooled.buffer();
    private int lastStream = -1;

    /** A frame from the server. */
    record Received(byte type, Http2Flags flags, ByteString payload) {}

    /** Connects to a port of this machine. */
    void connect(int port) throws IOException {
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.setSoTimeout(SILENCE_MILLIS_MAX);
        socket.setTcpNoDelay(true);
        unsent.writeBytes(Http2CodecUtil.connectionPrefaceBuf());
        add(Http2FrameTypes.SETTINGS, 0, 0, Unpooled.EMPTY_BUFFER);
    }

    /** Adds a unary call to what the next {@link #receive} sends. */
    void call(String method, MessageLite request) throws Http2Exception {
        int stream = open(method);
        byte[] message = request.toByteArray();
        add(
                Http2FrameTypes.DATA,
                Http2Flags.END_STREAM,
                stream,
                Unpooled.buffer().writeByte(0).writeInt(message.length).writeBytes(message));
    }

    /** Adds only the headers of a call, and returns its stream. */
    int open(String method) throws Http2Exception {
        lastStream += 2;
        ByteBuf block = Unpooled.buffer();
        headers.encodeHeaders(
                lastStream,
                new DefaultHttp2Headers()
                        .method("POST")
                        .scheme("http")
                        .path("/" + method)
                        .authority("localhost")
                        .add("content-type", "application/grpc")
                        .add("te", "trailers"),
                block);
        add(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, lastStream, block);
        return lastStream;
    }

    /** The same for any frame. */
    void add(byte type, int flags, int stream, ByteBuf payload) {
        Http2CodecUtil.writeFrameHeader(
                unsent, payload.readableBytes(), type, new Http2Flags((short) flags), stream);
        unsent.writeBytes(payload);
    }

    /** Waits until a call has ended, and returns the bytes of data that came until then. */
    int awaitEnd() throws IOException {
        int bytes = 0;
        while (true) {
            Received frame = receive();
            if (frame.type() == Http2FrameTypes.DATA && frame.payload().size() > 0) {
                bytes += frame.payload().size();
                add(Http2FrameTypes.WINDOW_UPDATE, 0, 0, Unpooled.copyInt(frame.payload().size()));
            } else if (frame.type() == Http2FrameTypes.HEADERS && frame.flags().endOfStream()) {
                return bytes;
            }
        }
    }

    Received receive() throws IOException {
        unsent.readBytes(socket.getOutputStream(), unsent.readableBytes()).clear();
        var input = new DataInputStream(socket.getInputStream());
        var header = ByteBuffer.allocate(Http2CodecUtil.FRAME_HEADER_LENGTH);
        input.readFully(header.array());
        int lengthAndType = header.getInt();
        var payload = new byte[lengthAndType >>> Byte.SIZE];
        input.readFully(payload);
        return new Received(
                (byte) lengthAndType, new Http2Flags(header.get()), ByteString.copyFrom(payload));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
