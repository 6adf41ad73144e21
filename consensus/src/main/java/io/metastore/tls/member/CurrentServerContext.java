package io.metastore.tls.member;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/** Passes each new connection to the context that is current when it arrives. Any thread. */
final class CurrentServerContext extends SslContext {
    private final Supplier<SslContext> current;
    private final Consumer<SSLEngine> adjustment;
    private final Function<String, Executor> handshakes;
    private final HandshakeObserver observer;

    CurrentServerContext(
            Supplier<SslContext> current,
            Consumer<SSLEngine> adjustment,
            Function<String, Executor> handshakes,
            HandshakeObserver observer) {
        this.current = current;
        this.adjustment = adjustment;
        this.handshakes = handshakes;
        this.observer = observer;
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return current.get().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
        return current.get().newEngine(allocator, host, port);
    }

    @Override
    protected SslHandler newHandler(
            ByteBufAllocator allocator, boolean startTls, Executor instead) {
        return handler(newEngine(allocator), startTls, handshakes.apply(""), "");
    }

    @Override
    protected SslHandler newHandler(
            ByteBufAllocator allocator, String host, int port, boolean startTls, Executor instead) {
        SSLEngine engine = newEngine(allocator, host, port);
        return handler(engine, startTls, handshakes.apply(host), host + ":" + port);
    }

    private SslHandler handler(SSLEngine engine, boolean startTls, Executor steps, String client) {
        adjustment.accept(engine);
        SslHandler handler = ServerHandler.of(engine, startTls, steps);
        handler.handshakeFuture().addListener(done -> observer.ended(client, done.cause()));
        return handler;
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public List<String> cipherSuites() {
        return current.get().cipherSuites();
    }

    /** Netty asks for it, although it advises against it. */
    @SuppressWarnings("deprecation")
    @Override
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return current.get().applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return current.get().sessionContext();
    }
}
