package io.metastore.tests.process;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** A client of HTTP/2 that stays when it is asked to leave. */
final class LingeringClient implements AutoCloseable {
    private static final int READ_MILLIS_MAX = 60_000;

    private final Socket socket;
    private final DataInputStream input;
    private final DataOutputStream output;
    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    private int stream = -1;

    LingeringClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(READ_MILLIS_MAX);
        input = new DataInputStream(socket.getInputStream());
        output = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        output.write(ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf()));
        send(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
        await(Http2FrameTypes.SETTINGS);
        send(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0, new byte[0]);
    }

    /** Returns when the member has read the beginning of the call. */
    void openWatchStream() throws IOException, Http2Exception {
        stream += 2;
        var headers =
                new DefaultHttp2Headers()
                        .method("POST")
                        .scheme("http")
                        .authority("127.0.0.1")
                        .path("/etcdserverpb.Watch/Watch")
                        .add("content-type", "application/grpc");
        ByteBuf block = Unpooled.buffer();
        encoder.encodeHeaders(stream, headers, block);
        send(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, stream, ByteBufUtil.getBytes(block));
        send(Http2FrameTypes.PING, 0, 0, new byte[Long.BYTES]);
        await(Http2FrameTypes.PING);
    }

    /** Skips all frames up to the next one of this type, and that one. */
    void await(byte type) throws IOException {
        int lengthAndType;
        do {
            lengthAndType = input.readInt();
            input.skipNBytes(Byte.BYTES + Integer.BYTES + (lengthAndType >>> Byte.SIZE));
        } while ((byte) lengthAndType != type);
    }

    private void send(byte type, int flags, int id, byte[] payload) throws IOException {
        output.writeInt(payload.length << Byte.SIZE | type);
        output.writeByte(flags);
        output.writeInt(id);
        output.write(payload);
        output.flush();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
