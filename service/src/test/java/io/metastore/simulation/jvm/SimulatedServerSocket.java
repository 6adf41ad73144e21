package io.metastore.simulation.jvm;

import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelId;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Netty's channel for the port of a simulated machine. */
public final class SimulatedServerSocket extends AbstractServerChannel {
    final Jvm jvm = Jvm.current();

    private final ChannelConfig config = new DefaultChannelConfig(this);
    private @Nullable SocketAddress address;
    private boolean closed;

    void accept(SimulatedSocket socket) {
        eventLoop().execute(() -> pipeline().fireChannelRead(socket).fireChannelReadComplete());
    }

    @Override
    protected ChannelId newId() {
        return Jvm.current().machine.ports().nextId();
    }

    @Override
    protected void doBind(SocketAddress local) {
        address = local;
        jvm.machine.ports().listen(jvm.machine.id(), this);
    }

    @Override
    protected void doClose() {
        closed = true;
        jvm.machine.ports().release(jvm.machine.id());
    }

    @Override
    protected void doBeginRead() {
        // It accepts at any time.
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return address;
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
        return !closed && address != null;
    }
}
