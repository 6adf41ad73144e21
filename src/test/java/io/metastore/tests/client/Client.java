package io.metastore.tests.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractBlockingStub;
import io.grpc.stub.MetadataUtils;
import io.metastore.api.OwnHeaders;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.healthpb.HealthGrpc;
import io.metastore.api.tenant.TenantsGrpc;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One connection to one member. Every call has a deadline. Safe for use by many threads. */
public final class Client implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int MESSAGE_BYTES_MAX = 64 << 20;
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final ManagedChannel managed;
    private final Channel channel;
    private final Duration deadline;

    /** A client with its own connection, which opens at the first call. */
    public Client(int port) {
        this(NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext());
    }

    /** The same with TLS. */
    public Client(int port, SslContext tls) {
        this(NettyChannelBuilder.forAddress("127.0.0.1", port).sslContext(tls));
    }

    /** A client that asks for a host name, which it does not resolve. */
    public Client(int port, String host, @Nullable SslContext tls) {
        this(
                tls == null
                        ? NettyChannelBuilder.forAddress("127.0.0.1", port)
                                .overrideAuthority(host)
                                .usePlaintext()
                        : NettyChannelBuilder.forAddress("127.0.0.1", port)
                                .overrideAuthority(host)
                                .sslContext(tls));
    }

    /** A client that takes only so much of a response that nobody reads, and not up to 8 MiB. */
    public static Client withWindow(int port, @Nullable SslContext tls, int windowBytes) {
        var builder =
                NettyChannelBuilder.forAddress("127.0.0.1", port).flowControlWindow(windowBytes);
        return new Client(tls == null ? builder.usePlaintext() : builder.sslContext(tls));
    }

    private Client(NettyChannelBuilder builder) {
        this.managed = builder.maxInboundMessageSize(MESSAGE_BYTES_MAX).build();
        this.channel = managed;
        this.deadline = DEADLINE;
    }

    private Client(Client base, Channel channel, Duration deadline) {
        this.managed = base.managed;
        this.channel = channel;
        this.deadline = deadline;
    }

    /** The same connection with another deadline for each call. */
    public Client withDeadline(Duration other) {
        return new Client(this, channel, other);
    }

    /** Tries a write. Returns false if it is not acknowledged in time. */
    public boolean isWritten(Duration within, String key, String value) {
        try {
            withDeadline(within).kv().put(Requests.put(key, value));
            return true;
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    /** The same connection. Its calls require a member that knows a leader. */
    public Client requiringLeader() {
        Metadata metadata = new Metadata();
        metadata.put(HAS_LEADER, "true");
        Channel marked =
                ClientInterceptors.intercept(
                        channel, MetadataUtils.newAttachHeadersInterceptor(metadata));
        return new Client(this, marked, deadline);
    }

    /** The same connection, its calls carrying the token of a user. */
    public Client signedIn(String token) {
        Metadata metadata = new Metadata();
        metadata.put(TOKEN, token);
        return through(MetadataUtils.newAttachHeadersInterceptor(metadata));
    }

    /** The same connection. Its calls are those of the administrator in a tenant. */
    public Client inTenant(String name) {
        Metadata metadata = new Metadata();
        metadata.put(OwnHeaders.TENANT, name);
        return through(MetadataUtils.newAttachHeadersInterceptor(metadata));
    }

    /** The same connection with an interceptor for its calls. */
    public Client through(ClientInterceptor interceptor) {
        return new Client(this, ClientInterceptors.intercept(channel, interceptor), deadline);
    }

    public KVGrpc.KVBlockingStub kv() {
        return limited(KVGrpc.newBlockingStub(channel));
    }

    public LeaseGrpc.LeaseBlockingStub lease() {
        return limited(LeaseGrpc.newBlockingStub(channel));
    }

    public ClusterGrpc.ClusterBlockingStub cluster() {
        return limited(ClusterGrpc.newBlockingStub(channel));
    }

    public MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
        return limited(MaintenanceGrpc.newBlockingStub(channel));
    }

    public AuthGrpc.AuthBlockingStub auth() {
        return limited(AuthGrpc.newBlockingStub(channel));
    }

    public AdminGrpc.AdminBlockingStub admin() {
        return limited(AdminGrpc.newBlockingStub(channel));
    }

    public TenantsGrpc.TenantsBlockingStub tenants() {
        return limited(TenantsGrpc.newBlockingStub(channel));
    }

    public HealthGrpc.HealthBlockingStub health() {
        return limited(HealthGrpc.newBlockingStub(channel));
    }

    /** A new watch stream. */
    public WatchStream watch() {
        return new WatchStream(
                Stream.open(channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT)));
    }

    /** A new stream of keep-alives. */
    public Stream<LeaseKeepAliveRequest, LeaseKeepAliveResponse> keepAlive() {
        return Stream.open(
                channel.newCall(LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT));
    }

    /** For calls that no stub makes. */
    public Channel channel() {
        return channel;
    }

    /** The member's status. Waits for the connection if there is none yet. */
    public StatusResponse status() {
        return maintenance().withWaitForReady().status(StatusRequest.getDefaultInstance());
    }

    /** The member's own id. */
    public long memberId() {
        return status().getHeader().getMemberId();
    }

    /** The ID of the leader that the member knows, or 0. */
    public long leaderId() {
        return status().getLeader();
    }

    /** The current revision, from a linearizable read. */
    public long revision() {
        return Await.answer(() -> kv().range(Requests.get("nothing"))).getHeader().getRevision();
    }

    /** Resets the delay after failed attempts, so that the next call connects immediately. */
    public void reconnect() {
        managed.resetConnectBackoff();
    }

    @Override
    public void close() {
        managed.shutdownNow();
    }

    private <S extends AbstractBlockingStub<S>> S limited(S stub) {
        return stub.withDeadlineAfter(deadline.toMillis(), MILLISECONDS);
    }
}
