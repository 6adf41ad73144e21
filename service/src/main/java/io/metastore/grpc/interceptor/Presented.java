package io.metastore.grpc.interceptor;

import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.metastore.api.OwnHeaders;
import io.metastore.node.access.Credentials;
import io.metastore.node.access.Origin;
import io.metastore.tls.CertificateNames;
import io.metastore.tracing.RequestTrace;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** What a client presents with a call: its credentials and where it is. */
public record Presented(
        Credentials credentials, Origin origin, boolean acceptsStandby, boolean oneTenant) {

    public static final Presented NOTHING =
            new Presented(Credentials.NONE, Origin.UNKNOWN, false, false);

    private static final Context.Key<Presented> KEY = Context.keyWithDefault("client", NOTHING);

    /** etcd's clients send their token under this name. */
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /** The gateway marks its calls with this. */
    private static final Metadata.Key<String> FROM_GATEWAY =
            Metadata.Key.of("grpcgateway-accept", Metadata.ASCII_STRING_MARSHALLER);

    static Presented with(ServerCall<?, ?> call, Metadata headers, CertificateUsers users) {
        boolean gateway = headers.containsKey(FROM_GATEWAY);
        String certificate = users.areOn() && !gateway ? certificateName(call) : null;
        String authority = Objects.requireNonNullElse(call.getAuthority(), "");
        var trace = current().origin().trace();
        return new Presented(
                Credentials.of(headers.get(TOKEN), headers.get(AUTHORIZATION), certificate),
                new Origin(address(call), gateway ? "gateway" : "grpc", trace, authority),
                headers.containsKey(OwnHeaders.ACCEPT_STANDBY),
                headers.containsKey(OwnHeaders.ONE_TENANT)
                        || headers.containsKey(OwnHeaders.TENANT));
    }

    /** The context of a call with only a trace. {@link #with} keeps that. */
    public static Context traced(RequestTrace trace) {
        var origin = new Origin("", "", current().origin().trace().with(trace));
        return new Presented(Credentials.NONE, origin, false, false).context();
    }

    /** What the client of the current call presented. */
    public static Presented current() {
        return KEY.get();
    }

    /** The context of the call. */
    Context context() {
        return Context.current().withValue(KEY, this);
    }

    private static @Nullable String certificateName(ServerCall<?, ?> call) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        String name = session == null ? "" : CertificateNames.ofPeer(session);
        return name.isEmpty() ? null : name;
    }

    private static String address(ServerCall<?, ?> call) {
        SocketAddress address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return address instanceof InetSocketAddress internet
                ? internet.getHostString() + ":" + internet.getPort()
                : "";
    }
}
