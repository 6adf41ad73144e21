package io.metastore.cli.etcdctl.lock;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.cli.etcdctl.command.Client;
import io.metastore.cli.etcdctl.lease.KeepAliveStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A lease that is renewed until the session is closed. Everything attached to it disappears with
 * it.
 */
final class Session implements AutoCloseable {
    /** A lease is renewed after a third of its TTL, so that two attempts can fail. */
    private static final long RENEWALS_PER_TTL = 3;

    private final Client client;
    private final long lease;
    private final long ttlMillis;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final Thread renewer = new Thread(this::renew, "session");

    /** Null until there is a key. A hook of the JVM can close the session. */
    private volatile @Nullable Thread guard;

    private Session(Client client, long lease, long ttlSeconds) {
        this.client = client;
        this.lease = lease;
        this.ttlMillis = TimeUnit.SECONDS.toMillis(ttlSeconds);
    }

    static Session open(Client client, long ttlSeconds) {
        var granted =
                client.stub(LeaseGrpc::newBlockingStub)
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build());
        Session session = new Session(client, granted.getID(), granted.getTTL());
        session.renewer.setDaemon(true);
        session.renewer.start();
        return session;
    }

    long lease() {
        return lease;
    }

    /** From now on, the session is also lost if this key is deleted. */
    void guard(ByteString key) {
        Thread thread = new Thread(() -> awaitEnd(new HeldKey(client, key)), "held key");
        thread.setDaemon(true);
        thread.start();
        guard = thread;
    }

    private void awaitEnd(HeldKey key) {
        try {
            key.awaitEnd();
            lost.complete(null);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Completes when the lease or the key is gone, or may be gone. */
    CompletableFuture<Void> lost() {
        return lost;
    }

    private void renew() {
        long renewedAt = System.nanoTime();
        long pauseMillis = Math.max(1, ttlMillis / RENEWALS_PER_TTL);
        try {
            while (millisLeft(renewedAt) > 0) {
                try (KeepAliveStream stream = new KeepAliveStream(client, lease)) {
                    while (true) {
                        long sentAt = System.nanoTime();
                        if (stream.renew(Math.min(pauseMillis, millisLeft(renewedAt))).getTTL()
                                <= 0) {
                            lost.complete(null);
                            return;
                        }
                        renewedAt = sentAt;
                        Thread.sleep(pauseMillis);
                    }
                } catch (StatusRuntimeException failed) {
                    // Try again with a new stream while the lease can still exist.
                    Thread.sleep(Math.min(pauseMillis, 100));
                }
            }
            lost.complete(null);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private long millisLeft(long renewedAt) {
        return ttlMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - renewedAt);
    }

    /** Ends the lease, so that others do not have to wait until it expires. */
    @Override
    public void close() {
        renewer.interrupt();
        Thread started = guard;
        if (started != null) {
            started.interrupt();
        }
        try {
            var unused =
                    client.stub(LeaseGrpc::newBlockingStub)
                            .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
        } catch (StatusRuntimeException gone) {
            // It has expired, or it will.
            lost.complete(null);
        }
    }
}
