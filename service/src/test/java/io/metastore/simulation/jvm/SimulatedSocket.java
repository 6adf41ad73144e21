package io.metastore.simulation.jvm;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelId;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Netty's channel for one end of a simulated connection. It takes all that is written at once. */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for a timer or for closing
public final class SimulatedSocket extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final SocketAddress ADDRESS =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final byte[] END = {};

    /** Only the garbage collector frees what a crashed process has outside the heap. */
    private static final ByteBufAllocator HEAP =
            new AbstractByteBufAllocator() {
                @Override
                protected ByteBuf newHeapBuffer(int bytes, int bytesMax) {
                    return Unpooled.buffer(bytes, bytesMax);
                }

                @Override
                protected ByteBuf newDirectBuffer(int bytes, int bytesMax) {
                    return Unpooled.buffer(bytes, bytesMax);
                }

                @Override
                public boolean isDirectBufferPooled() {
                    return false;
                }
            };

    private final Jvm jvm = Jvm.current();
    private final Ports ports = jvm.machine.ports();
    private final Queue<byte[]> received = new ArrayDeque<>();
    private final ChannelConfig config =
            new DefaultChannelConfig(this) {
                // The options of TCP mean nothing here.
                @Override
                public <T> boolean setOption(ChannelOption<T> option, T value) {
                    super.setOption(option, value);
                    return true;
                }
            }.setAllocator(HEAP);

    private Ports.@Nullable Pipe out;
    private @Nullable SimulatedSocket other;
    private boolean connected;
    private boolean reading;
    private boolean closed;
    private boolean endSent;

    public SimulatedSocket() {
        super(null);
        jvm.sockets.add(this);
    }

    private void dial(int port, ChannelPromise promise) {
        Long machine = ports.machineAt(port);
        if (machine == null) {
            fail(promise, new ConnectException("no route to host"));
            return;
        }
        out = ports.new Pipe(jvm.machine.id(), machine, true);
        out.send(() -> knock(machine, promise));
        eventLoop()
                .schedule(
                        () -> fail(promise, new ConnectTimeoutException()),
                        config.getConnectTimeoutMillis(),
                        TimeUnit.MILLISECONDS);
    }

    /** The first packet has arrived at the other machine. */
    private void knock(long machine, ChannelPromise promise) {
        Ports.Pipe back = ports.new Pipe(machine, jvm.machine.id(), false);
        SimulatedServerSocket listener = ports.listener(machine);
        if (listener == null || ports.rejects(jvm.machine.id(), machine)) {
            back.send(
                    () -> onLoop(() -> fail(promise, new ConnectException("connection refused"))));
            return;
        }
        listener.jvm.within(() -> other = new SimulatedSocket());
        other.other = this;
        other.out = back;
        other.connected = true;
        back.send(() -> onLoop(() -> establish(promise)));
        listener.accept(other);
    }

    private void establish(ChannelPromise promise) {
        connected = true;
        if (!closed && promise.trySuccess()) {
            pipeline().fireChannelActive();
        }
    }

    private void fail(ChannelPromise promise, ConnectException cause) {
        if (promise.tryFailure(cause)) {
            close();
        }
    }

    private void onLoop(Runnable task) {
        if (!closed && !eventLoop().isShutdown()) {
            eventLoop().execute(task);
        }
    }

    private void send(byte[] bytes) {
        out.send(
                () -> {
                    if (other != null) {
                        other.receive(bytes);
                    }
                });
    }

    private void receive(byte[] bytes) {
        if (closed) {
            sendEnd();
            return;
        }
        received.add(bytes);
        if (reading) {
            reading = false;
            onLoop(this::readAll);
        }
    }

    private void readAll() {
        while (!closed && !received.isEmpty()) {
            byte[] bytes = received.remove();
            if (bytes.length == 0) {
                pipeline().fireChannelReadComplete();
                close();
                return;
            }
            pipeline().fireChannelRead(Unpooled.wrappedBuffer(bytes));
        }
        pipeline().fireChannelReadComplete();
    }

    private void sendEnd() {
        if (out != null && !endSent) {
            endSent = true;
            send(END);
        }
    }

    /**
     * @param silently whether the other end only notices when it sends something
     */
    void abandon(boolean silently) {
        closed = true;
        jvm.sockets.remove(this);
        if (!silently) {
            sendEnd();
        }
    }

    /** Ends the connection at once here. The other end reads what had arrived, and then the end. */
    void reset() {
        if (connected && other.connected) {
            out.clear();
            endSent = false;
            sendEnd();
            receive(END);
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer buffer) {
        while (buffer.current() instanceof ByteBuf part) {
            if (part.isReadable() && !endSent) {
                byte[] bytes = ByteBufUtil.getBytes(part);
                ports.sent(bytes);
                send(bytes);
            }
            buffer.remove();
        }
    }

    @Override
    protected void doBeginRead() {
        reading = received.isEmpty();
        if (!reading) {
            onLoop(this::readAll);
        }
    }

    @Override
    protected void doClose() {
        abandon(false);
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress local) {
        throw new UnsupportedOperationException();
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                dial(((InetSocketAddress) remote).getPort(), promise);
            }
        };
    }

    @Override
    protected ChannelId newId() {
        return Jvm.current().machine.ports().nextId();
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return ADDRESS;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return ADDRESS;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    @Override
    public boolean isActive() {
        return connected && !closed;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
