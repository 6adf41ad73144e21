package io.metastore.tests.tenant;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.metastore.tests.tenant.Surface.Request;
import io.metastore.tests.tenant.Visitor.Answer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Map;

/**
 * HTTP/2 and gRPC with any {@code :scheme}, which no usual client allows. One request at a time.
 */
final class Http2Connection implements AutoCloseable {
    private static final int WINDOW = 1 << 30;

    private final Socket socket;
    private final DataInputStream input;
    private final DataOutputStream output;
    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(false);
    private int stream = -1;

    Http2Connection(Socket socket) throws IOException {
        this.socket = socket;
        input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        output = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        output.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        write(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
        write(Http2FrameTypes.WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(WINDOW).array());
    }

    boolean isOpen() {
        return !socket.isClosed();
    }

    /** Reads a response up to its first data, because it may never end. */
    Answer send(Request request, String scheme, Map<String, String> headers) throws IOException {
        stream += 2;
        boolean grpc = request.verb().isEmpty();
        boolean json = request.body().startsWith(ByteString.copyFromUtf8("{"));
        Http2Headers head =
                new DefaultHttp2Headers()
                        .method(grpc ? "POST" : request.verb())
                        .scheme(scheme)
                        .path(grpc ? "/" + request.target() : request.target())
                        .add(
                                "content-type",
                                grpc
                                        ? "application/grpc"
                                        : json ? "application/json" : "text/plain");
        headers.forEach(
                (name, value) ->
                        head.add(
                                name.equals("Host") ? ":authority" : name.toLowerCase(Locale.ROOT),
                                value));
        ByteBuf body = Unpooled.buffer();
        if (grpc) {
            body.writeByte(0).writeInt(request.body().size());
        }
        body.writeBytes(request.body().toByteArray());
        try {
            ByteBuf block = Unpooled.buffer();
            encoder.encodeHeaders(stream, head, block);
            write(
                    Http2FrameTypes.HEADERS,
                    Http2Flags.END_HEADERS,
                    stream,
                    ByteBufUtil.getBytes(block));
            write(Http2FrameTypes.DATA, Http2Flags.END_STREAM, stream, ByteBufUtil.getBytes(body));
            return read(grpc);
        } catch (Http2Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private Answer read(boolean grpc) throws IOException, Http2Exception {
        Http2Headers head = new DefaultHttp2Headers(false);
        while (true) {
            output.flush();
            int lengthAndType = input.readInt();
            var flags = new Http2Flags((short) input.readUnsignedByte());
            boolean own = input.readInt() == stream;
            byte[] payload = new byte[lengthAndType >>> Byte.SIZE];
            input.readFully(payload);
            byte type = (byte) lengthAndType;
            if (type == Http2FrameTypes.HEADERS) {
                ByteBuf block =
                        Unpooled.wrappedBuffer(payload).skipBytes(flags.getNumPriorityBytes());
                // Those of earlier streams change the decoder's table too.
                Http2Headers more = decoder.decodeHeaders(stream, block);
                if (own) {
                    head.add(more);
                    if (flags.endOfStream()) {
                        return new Answer(describe(head, grpc), ByteString.EMPTY);
                    }
                }
            } else if (type == Http2FrameTypes.DATA && own) {
                return new Answer(describe(head, grpc), ByteString.copyFrom(payload));
            } else if (type == Http2FrameTypes.RST_STREAM && own) {
                throw new IOException("the member has reset the stream");
            } else if ((type == Http2FrameTypes.SETTINGS || type == Http2FrameTypes.PING)
                    && !flags.ack()) {
                write(
                        type,
                        Http2Flags.ACK,
                        0,
                        type == Http2FrameTypes.PING ? payload : new byte[0]);
            }
        }
    }

    private static String describe(Http2Headers head, boolean grpc) {
        if (!grpc || !"200".contentEquals(head.status())) {
            return "HTTP/2 " + head.status() + " " + head;
        }
        Status.Code code = Status.fromCodeValue(head.getInt("grpc-status", 0)).getCode();
        return (code + " " + URLDecoder.decode(head.get("grpc-message", "").toString(), UTF_8))
                .strip();
    }

    private void write(byte type, int flags, int id, byte[] payload) throws IOException {
        output.writeInt(payload.length << Byte.SIZE | type);
        output.writeByte(flags);
        output.writeInt(id);
        output.write(payload);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
