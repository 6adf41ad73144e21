package io.metastore.copy;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.metastore.client.grpc.Dialer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Keeps a few connections for each member and user, until they are lost. Any thread. */
final class SharedDialer implements Dialer {
    /** A large response costs the member time for each stream of its connection. */
    private static final int HOLDERS_IN_A_ROW = 256;

    private static final int LANES = 4;

    /** Its holder may have been idle while the connection was replaced. */
    private final class Shared implements Link {
        private final int endpoint;
        private final int user;
        private final int lane = Math.floorMod(holders.getAndIncrement() / HOLDERS_IN_A_ROW, LANES);

        Shared(int endpoint, int user) {
            this.endpoint = endpoint;
            this.user = user;
        }

        @Override
        public Channel channel() {
            return present(endpoint, user, lane).channel();
        }

        @Override
        public String explain(StatusRuntimeException failure) {
            return present(endpoint, user, lane).explain(failure);
        }

        @Override
        public void close() {
            // Others use it.
        }
    }

    private final Dialer dialer;
    private final AtomicInteger holders = new AtomicInteger();
    private final Map<List<Integer>, Link> links = new HashMap<>();
    private final AtomicReference<CompletableFuture<Boolean>> lastTurn =
            new AtomicReference<>(CompletableFuture.completedFuture(true));

    SharedDialer(Dialer dialer) {
        this.dialer = dialer;
    }

    @Override
    public List<String> endpoints() {
        return dialer.endpoints();
    }

    @Override
    public int users() {
        return dialer.users();
    }

    @Override
    public long timeoutMillis() {
        return dialer.timeoutMillis();
    }

    @Override
    public Link connect(int endpoint, int user) {
        return new Shared(endpoint, user);
    }

    private synchronized Link present(int endpoint, int user, int lane) {
        Link link = links.get(List.of(endpoint, user, lane));
        if (link == null || link.isLost()) {
            if (link != null) {
                link.close();
            }
            link = dialer.connect(endpoint, user);
            links.put(List.of(endpoint, user, lane), link);
        }
        return link;
    }

    /** One at a time: by default, a member sends two snapshots at once for all tenants. */
    void inTurn(Platform platform, Runnable work) {
        var own = new CompletableFuture<Boolean>();
        CompletableFuture<Boolean> before = Objects.requireNonNull(lastTurn.getAndSet(own));
        try {
            var _ = platform.await(before, Platform.FOREVER);
            work.run();
        } finally {
            var _ = before.thenAccept(own::complete);
        }
    }

    synchronized void close() {
        links.values().forEach(Link::close);
    }
}
