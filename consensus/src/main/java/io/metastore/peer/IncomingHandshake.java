package io.metastore.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.rpc.Status;
import io.metastore.jdk.Background;
import io.metastore.log.Redaction;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the process that has opened a connection, and refuses it if it does not belong to the
 * cluster. A process that says that it is no member is let in, but may only send requests for
 * strangers.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails ends the connection
final class IncomingHandshake extends ChannelInboundHandlerAdapter {
    /** Time for the handshake, including that of TLS. */
    static final long MILLIS_MAX = 5000;

    private static final Logger LOG = Logger.getLogger(IncomingHandshake.class);

    private final PeerSettings settings;
    private final LongPredicate members;
    private final RequestHandlers handlers;
    private final OriginCheck origins;
    private final LongConsumer admitted;
    private boolean received;

    /**
     * @param members whether an id belongs to a member of the cluster
     * @param admitted called with the id of the other end when it is a member
     */
    IncomingHandshake(
            PeerSettings settings,
            LongPredicate members,
            RequestHandlers handlers,
            OriginCheck origins,
            LongConsumer admitted) {
        this.settings = settings;
        this.members = members;
        this.handlers = handlers;
        this.origins = origins;
        this.admitted = admitted;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.executor()
                .schedule(
                        Background.logged(
                                () -> {
                                    if (!context.isRemoved()) {
                                        context.close();
                                    }
                                }),
                        MILLIS_MAX,
                        TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message)
            throws InvalidProtocolBufferException {
        Frame frame = (Frame) message;
        if (frame.type() != Frame.HANDSHAKE || received) {
            context.close();
            return;
        }
        received = true;
        Handshake handshake = Handshake.decode(RequestType.read(Struct.parser(), frame.payload()));
        origins.check(context.channel(), () -> answer(context, handshake));
    }

    private void answer(ChannelHandlerContext context, Handshake handshake) {
        if (context.isRemoved()) {
            // The time for the handshake was over before the name server answered.
            return;
        }
        Handshake own = Handshake.of(settings, handshake.sender().memberId());
        String mismatch = own.versionMismatch(handshake);
        String refusal = mismatch == null ? refusal(handshake) : mismatch;
        if (refusal == null) {
            Handshake answer = own.agreeWith(handshake);
            context.writeAndFlush(
                    Frame.encode(context.alloc(), Frame.HANDSHAKE, 0, answer.encode()));
            admit(context, handshake.sender().memberId());
        } else {
            LOG.debugf("refused %s: %s", context.channel().remoteAddress(), refusal);
            Status answer = Status.newBuilder().setMessage(refusal).build();
            context.writeAndFlush(Frame.encode(context.alloc(), Frame.FAILURE, 0, answer))
                    .addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void admit(ChannelHandlerContext context, long memberId) {
        if (memberId != PeerIdentity.STRANGER.memberId()) {
            context.pipeline().get(FrameReader.class).acceptLargeFrames();
            admitted.accept(memberId);
        }
        context.pipeline()
                .replace(
                        this,
                        null,
                        new IncomingConnection(memberId, settings, handlers, context.channel()));
    }

    private @Nullable String refusal(Handshake handshake) {
        PeerIdentity sender = handshake.sender();
        PeerIdentity self = settings.self();
        if (sender.isStranger()) {
            return null;
        }
        if (!sender.cluster().equals(self.cluster())) {
            return "this member belongs to another cluster";
        }
        if (handshake.receiverId() != self.memberId()) {
            return "this is member " + Long.toHexString(self.memberId());
        }
        return members.test(sender.memberId())
                ? settings.levels().rejection(handshake)
                : "member " + Long.toHexString(sender.memberId()) + " is not known here";
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debugf("closing %s: %s", context.channel().remoteAddress(), Redaction.of(cause));
        context.close();
    }
}
