package io.metastore.peer;

import com.google.protobuf.MessageLite;
import io.metastore.address.PeerAddress;
import io.metastore.peer.RequestType.Lane;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * Sends requests to other members. It opens the connections that they need: one for each member and
 * {@link Lane}. All connections to a member share a thread. Any thread may send, and never waits.
 */
public final class PeerTransport implements AutoCloseable {
    /** Threads start when they are needed. With more members than this, some share one. */
    private static final int THREADS = 8;

    private static final long CLOSE_MILLIS_MAX = 2000;

    private final PeerSettings settings;
    private final LongFunction<List<PeerAddress>> addresses;
    private final Executor helpers;
    private final EventLoopGroup threads =
            new NioEventLoopGroup(THREADS, new DefaultThreadFactory("peer-out", true));
    private final Map<Long, MemberLinks> members = new ConcurrentHashMap<>();

    private record MemberLinks(PeerLink ordered, PeerLink bulk) {
        PeerLink on(Lane lane) {
            return lane == Lane.ORDERED ? ordered : bulk;
        }
    }

    /**
     * @param addresses the present peer URLs of a member; empty if they are not known
     * @param helpers run what may take long: looking up names and verifying certificates
     */
    public PeerTransport(
            PeerSettings settings, LongFunction<List<PeerAddress>> addresses, Executor helpers) {
        this.settings = settings;
        this.addresses = addresses;
        this.helpers = helpers;
    }

    /**
     * Sends a request. Requests of one thread to one member on one lane arrive in their order.
     *
     * @param request must not change before the receiver is called
     */
    public <Q extends MessageLite, A extends MessageLite> void send(
            long memberId,
            RequestType<Q, A> type,
            Q request,
            long timeoutMillis,
            AnswerReceiver<? super A> receiver) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        members.computeIfAbsent(memberId, this::links)
                .on(type.lane())
                .send(new Call<>(type, request, deadline, receiver));
    }

    private MemberLinks links(long memberId) {
        EventLoop thread = threads.next();
        long receiverId = settings.self().isStranger() ? 0 : memberId;
        var dialer = new Dialer(receiverId, () -> addresses.apply(memberId), settings, helpers);
        return new MemberLinks(new PeerLink(thread, dialer), new PeerLink(thread, dialer));
    }

    /** Closes all connections and fails the requests that have no answer yet. */
    @Override
    public void close() {
        if (threads.isShuttingDown()) {
            return;
        }
        members.values()
                .forEach(
                        links -> {
                            links.ordered().close();
                            links.bulk().close();
                        });
        threads.shutdownGracefully(0, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(CLOSE_MILLIS_MAX);
    }
}
