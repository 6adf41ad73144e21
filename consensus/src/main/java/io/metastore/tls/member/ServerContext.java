package io.metastore.tls.member;

import io.metastore.tls.EmptyProvider;
import io.metastore.tls.Identity;
import io.metastore.tls.PeerTrust;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Prepares connections from clients and other members. Netty's builder would do the same, but first
 * spend half a second of each start on finding out what Java can do.
 */
final class ServerContext {
    private static final String[] NO_PROTOCOLS = {};

    /** What clients of a member can speak; others connect without naming a protocol. */
    private static final ApplicationProtocolConfig HTTP =
            new ApplicationProtocolConfig(
                    Protocol.ALPN,
                    SelectorFailureBehavior.FATAL_ALERT,
                    SelectedListenerFailureBehavior.FATAL_ALERT,
                    ApplicationProtocolNames.HTTP_2,
                    ApplicationProtocolNames.HTTP_1_1);

    static {
        EmptyProvider.install();
    }

    private ServerContext() {}

    static SslContext of(Identity identity, PeerTrust trust, TlsSettings settings) {
        List<String> suites = CipherSuites.enabled(settings.cipherSuites());
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {identity.keyManager()}, new TrustManager[] {trust}, null);
            return new JdkSslContext(
                    context,
                    false,
                    suites.isEmpty() ? null : suites,
                    SupportedCipherSuiteFilter.INSTANCE,
                    HTTP,
                    settings.trust().fromClients() ? ClientAuth.REQUIRE : ClientAuth.NONE,
                    settings.versions().toArray(NO_PROTOCOLS),
                    false);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
