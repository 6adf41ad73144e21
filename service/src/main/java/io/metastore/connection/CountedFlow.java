package io.metastore.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2RemoteFlowController.FlowControlled;
import io.netty.handler.codec.http2.Http2Stream;

/**
 * Counts the responses that HTTP/2 flow control holds back until the client reads them. Event loop.
 */
final class CountedFlow implements Http2RemoteFlowController {
    private final Http2RemoteFlowController flow;
    private final ConnectionAccount account;

    private CountedFlow(Http2RemoteFlowController flow, ConnectionAccount account) {
        this.flow = flow;
        this.account = account;
    }

    /** From now on, all sent data passes through this object. */
    static void on(Http2Connection connection, ConnectionAccount account) {
        var endpoint = connection.remote();
        endpoint.flowController(new CountedFlow(endpoint.flowController(), account));
    }

    @Override
    public void addFlowControlled(Http2Stream stream, FlowControlled payload) {
        // Headers do not count towards flow control and are never merged with data.
        flow.addFlowControlled(
                stream, payload.size() == 0 ? payload : new Counted(payload, account));
    }

    @Override
    public ChannelHandlerContext channelHandlerContext() {
        return flow.channelHandlerContext();
    }

    @Override
    public void channelHandlerContext(ChannelHandlerContext context) throws Http2Exception {
        flow.channelHandlerContext(context);
    }

    @Override
    public boolean hasFlowControlled(Http2Stream stream) {
        return flow.hasFlowControlled(stream);
    }

    @Override
    public void writePendingBytes() throws Http2Exception {
        flow.writePendingBytes();
    }

    @Override
    public void listener(Listener listener) {
        flow.listener(listener);
    }

    @Override
    public boolean isWritable(Http2Stream stream) {
        return flow.isWritable(stream);
    }

    @Override
    public void channelWritabilityChanged() throws Http2Exception {
        flow.channelWritabilityChanged();
    }

    @Override
    public void updateDependencyTree(int child, int parent, short weight, boolean exclusive) {
        flow.updateDependencyTree(child, parent, weight, exclusive);
    }

    @Override
    public void initialWindowSize(int size) throws Http2Exception {
        flow.initialWindowSize(size);
    }

    @Override
    public int initialWindowSize() {
        return flow.initialWindowSize();
    }

    @Override
    public int windowSize(Http2Stream stream) {
        return flow.windowSize(stream);
    }

    @Override
    public void incrementWindowSize(Http2Stream stream, int delta) throws Http2Exception {
        flow.incrementWindowSize(stream, delta);
    }

    /** Data for a client that is counted until it has been sent. */
    static final class Counted implements FlowControlled {
        /**
         * A message is one buffer, which is freed with its last byte. From this size on, it counts
         * in full until then.
         */
        private static final int LARGE_BYTES = 64 << 10;

        private final boolean large;
        private final FlowControlled data;
        private final ConnectionAccount account;
        private long held;

        Counted(FlowControlled data, ConnectionAccount account) {
            this.data = data;
            this.account = account;
            this.held = data.size();
            this.large = held >= LARGE_BYTES;
            account.hold(held);
        }

        @Override
        public int size() {
            return data.size();
        }

        @Override
        public void write(ChannelHandlerContext context, int allowedBytes) {
            int before = data.size();
            data.write(context, allowedBytes);
            if (!large) {
                releaseDownTo(data.size());
            }
            account.transferred(before - data.size());
        }

        @Override
        public boolean merge(ChannelHandlerContext context, FlowControlled next) {
            if (!(next instanceof Counted other)
                    || large
                    || other.large
                    || !data.merge(context, other.data)) {
                return false;
            }
            held += other.held;
            return true;
        }

        @Override
        public void error(ChannelHandlerContext context, Throwable cause) {
            releaseDownTo(0);
            data.error(context, cause);
        }

        @Override
        public void writeComplete() {
            releaseDownTo(0);
            data.writeComplete();
        }

        private void releaseDownTo(long left) {
            long less = held - left;
            if (less > 0) {
                held = left;
                account.hold(-less);
            }
        }
    }
}
