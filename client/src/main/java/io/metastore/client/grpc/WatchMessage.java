package io.metastore.client.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.grpc.Detachable;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * A response of a watch, which is decoded in fragments. The objects of a large deletion would take
 * several times its size. Used by one thread at a time.
 */
public final class WatchMessage implements AutoCloseable {
    private static final int FRAGMENT_BYTES = 256 * 1024;

    private static final MethodDescriptor.Marshaller<WatchMessage> MARSHALLER =
            new MethodDescriptor.Marshaller<>() {
                @Override
                public InputStream stream(WatchMessage message) {
                    throw new UnsupportedOperationException("only members send it");
                }

                @Override
                public WatchMessage parse(InputStream in) {
                    try {
                        // A large one stays in the buffers of the network until it is read.
                        return in instanceof Detachable buffers && in.available() > FRAGMENT_BYTES
                                ? new WatchMessage(buffers.detach())
                                : new WatchMessage(new ByteArrayInputStream(in.readAllBytes()));
                    } catch (IOException e) {
                        throw undecodable(e);
                    }
                }
            };

    public static final MethodDescriptor<WatchRequest, WatchMessage> METHOD =
            WatchGrpc.getWatchMethod().toBuilder(
                            WatchGrpc.getWatchMethod().getRequestMarshaller(), MARSHALLER)
                    .build();

    private final InputStream bytes;
    private final CodedInputStream in;
    private final UnknownFieldSet.Builder others = UnknownFieldSet.newBuilder();
    private boolean ended;

    private WatchMessage(InputStream bytes) throws IOException {
        this.bytes = bytes;
        this.in = CodedInputStream.newInstance(bytes, Math.min(bytes.available() + 16, 8192));
    }

    /** Null after the last one, which has all fields but the events of the others. */
    public @Nullable WatchResponse nextFragment() {
        if (ended) {
            return null;
        }
        var fragment = WatchResponse.newBuilder();
        try {
            for (in.resetSizeCounter(); !in.isAtEnd(); ) {
                if (in.getTotalBytesRead() >= FRAGMENT_BYTES) {
                    return fragment.setFragment(true).build();
                }
                int tag = in.readTag();
                if (WireFormat.getTagFieldNumber(tag) == WatchResponse.EVENTS_FIELD_NUMBER) {
                    fragment.addEvents(
                            in.readMessage(
                                    Event.parser(), ExtensionRegistryLite.getEmptyRegistry()));
                } else {
                    others.mergeFieldFrom(tag, in);
                }
            }
            close();
            return fragment.mergeFrom(others.build().toByteString()).build();
        } catch (IOException e) {
            throw undecodable(e);
        }
    }

    private static StatusRuntimeException undecodable(IOException cause) {
        return Status.INTERNAL
                .withDescription("a response cannot be decoded")
                .withCause(cause)
                .asRuntimeException();
    }

    @Override
    public void close() {
        if (!ended) {
            ended = true;
            try {
                bytes.close();
            } catch (IOException e) {
                throw new IllegalStateException("memory cannot be released", e);
            }
        }
    }
}
