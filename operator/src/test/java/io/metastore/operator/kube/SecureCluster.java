package io.metastore.operator.kube;

import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.Secret;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.metastore.api.authpb.Permission;
import io.metastore.api.authpb.UserAddOptions;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.operator.certificate.Authority;
import io.metastore.operator.certificate.Issued;
import io.metastore.operator.manifest.CertificateProfile;
import io.metastore.operator.manifest.TlsSecrets;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** A cluster with TLS, as its users see it. They find certificates in the cluster's secrets. */
final class SecureCluster {
    /** Certificates are valid for 90 days, so this one is about to expire. */
    private static final Duration AGE = Duration.ofDays(85);

    private final KubeLab lab;
    private final String name;

    SecureCluster(KubeLab lab, String name) {
        this.lab = lab;
        this.name = name;
    }

    /** Whether a user has a certificate. */
    boolean hasCertificate(String user) {
        return secret("." + user) != null;
    }

    /**
     * A connection to a member.
     *
     * @param user whose certificate is presented; null for none
     */
    ManagedChannel channel(int ordinal, @Nullable String user) {
        return NettyChannelBuilder.forTarget("dns:///" + address(ordinal))
                .sslContext(context(user))
                .overrideAuthority("%s-client.%s.svc".formatted(name, KubeLab.NAMESPACE))
                .build();
    }

    private SslContext context(@Nullable String user) {
        SslContextBuilder context =
                GrpcSslContexts.forClient()
                        .trustManager(stream(secret("-tls"), TlsSecrets.AUTHORITY));
        if (user != null) {
            Secret own = secret("." + user);
            context.keyManager(stream(own, TlsSecrets.CERTIFICATE), stream(own, TlsSecrets.KEY));
        }
        try {
            return context.build();
        } catch (SSLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The certificate in the secret of the members. */
    Certificate issued() {
        return issued("-tls").parse();
    }

    /** The certificate that a member presents to clients. */
    Certificate presentedBy(int ordinal) {
        URI member = URI.create("https://" + address(ordinal));
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            try (SSLSocket socket =
                    (SSLSocket)
                            context.getSocketFactory()
                                    .createSocket(member.getHost(), member.getPort())) {
                socket.startHandshake();
                return socket.getSession().getPeerCertificates()[0];
            }
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Replaces the certificate of the members by one that expires in a few days. */
    Certificate age() {
        Authority earlier =
                new Authority(issued("-ca"), Clock.offset(Clock.systemUTC(), AGE.negated()));
        CertificateProfile members = CertificateProfile.of(lab.cluster(name)).get(0);
        Issued old = earlier.issue(members.commonName(), members.hosts());
        lab.admin()
                .secrets()
                .inNamespace(KubeLab.NAMESPACE)
                .withName(name + "-tls")
                .edit(
                        secret -> {
                            secret.setStringData(
                                    Map.of(
                                            TlsSecrets.CERTIFICATE, old.certificate(),
                                            TlsSecrets.KEY, old.key()));
                            return secret;
                        });
        return old.parse();
    }

    /** Does what Kamaji does for a control plane. */
    void addControlPlane(String user) {
        ManagedChannel root = channel(0, "root");
        try {
            var auth = AuthGrpc.newBlockingStub(root).withDeadlineAfter(1, TimeUnit.MINUTES);
            var prefix =
                    Permission.newBuilder()
                            .setPermType(Permission.Type.READWRITE)
                            .setKey(ByteString.copyFromUtf8("/" + user + "/"))
                            .setRangeEnd(ByteString.copyFromUtf8("/" + user + "0"));
            var unused =
                    List.of(
                            auth.userAdd(
                                    AuthUserAddRequest.newBuilder()
                                            .setName(user)
                                            .setOptions(
                                                    UserAddOptions.newBuilder().setNoPassword(true))
                                            .build()),
                            auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(user).build()),
                            auth.roleGrantPermission(
                                    AuthRoleGrantPermissionRequest.newBuilder()
                                            .setName(user)
                                            .setPerm(prefix)
                                            .build()),
                            auth.userGrantRole(
                                    AuthUserGrantRoleRequest.newBuilder()
                                            .setUser(user)
                                            .setRole(user)
                                            .build()));
        } finally {
            root.shutdownNow();
        }
        issue("." + user, new Authority(issued("-ca"), Clock.systemUTC()), user, List.of());
    }

    /** Does what cert-manager does for the request of the secret with this suffix. */
    void issueAsRequested(String suffix, Authority issuer) {
        var request =
                lab.admin()
                        .resources(io.metastore.operator.manifest.Certificate.class)
                        .inNamespace(KubeLab.NAMESPACE)
                        .withName(name + suffix)
                        .get()
                        .getSpec();
        issue(suffix, issuer, request.commonName(), request.dnsNames());
    }

    void issue(String suffix, Authority issuer, String commonName, List<String> hosts) {
        Issued issued = issuer.issue(commonName, hosts);
        lab.admin()
                .resource(
                        TlsSecrets.of(
                                lab.cluster(name),
                                name + suffix,
                                issuer.own().certificate(),
                                issued.certificate(),
                                issued.key()))
                .create();
    }

    private Issued issued(String suffix) {
        Secret secret = secret(suffix);
        return new Issued(
                TlsSecrets.text(secret, TlsSecrets.CERTIFICATE),
                TlsSecrets.text(secret, TlsSecrets.KEY));
    }

    private Secret secret(String suffix) {
        return lab.admin().secrets().inNamespace(KubeLab.NAMESPACE).withName(name + suffix).get();
    }

    private static InputStream stream(Secret secret, String key) {
        return new ByteArrayInputStream(
                TlsSecrets.text(secret, key).getBytes(StandardCharsets.UTF_8));
    }

    private String address(int ordinal) {
        return lab.addressOf(name + "-" + ordinal);
    }
}
