package io.metastore.s3;

import io.metastore.api.tls.DatedTrust;
import io.metastore.jdk.HostAddresses;
import io.metastore.text.Reasons;
import io.metastore.tls.ClientContext;
import io.metastore.tls.Expiry;
import io.metastore.tls.PemFile;
import io.metastore.tls.UnusableCertificateException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.SystemPropertyTlsKeyManagersProvider;

/**
 * Creates sockets with TLS that trust the authorities in {@code AWS_CA_BUNDLE}, or else those of
 * Java, and that can be closed while a write is blocked. Any thread.
 */
public final class StoreSockets extends SSLSocketFactory {
    /** Without such a limit, closing waits for the thread that writes. */
    private static final int LINGER_SECONDS = 1;

    /** Machines set the variable for all programs, also for agents that never connect to S3. */
    private static volatile boolean bundleInUse;

    private final byte @Nullable [] bundle;
    private final SSLSocketFactory sockets;
    private final SSLSessionContext sessions;

    private StoreSockets(byte @Nullable [] bundle, DatedTrust trust)
            throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        KeyManager[] keys = SystemPropertyTlsKeyManagersProvider.create().keyManagers();
        context.init(keys, new TrustManager[] {trust}, null);
        this.bundle = bundle;
        this.sessions = context.getClientSessionContext();
        this.sockets = context.getSocketFactory();
    }

    /**
     * Returns {@code last} unless the bundle has changed, because Java keeps open connections for
     * each factory.
     *
     * @throws UnusableCertificateException if the bundle cannot be used
     */
    static StoreSockets current(@Nullable StoreSockets last) {
        Path file = StoreVariable.AWS_CA_BUNDLE.file().orElse(null);
        try {
            if (file == null) {
                return last == null ? new StoreSockets(null, DatedTrust.ofSystem()) : last;
            }
            bundleInUse = true;
            byte[] bundle = read(file);
            return last != null && Arrays.equals(last.bundle, bundle)
                    ? last
                    : new StoreSockets(
                            bundle,
                            new DatedTrust(
                                    PemFile.parse(file, bundle).certificates(),
                                    InstantSource.system()));
        } catch (GeneralSecurityException | IOException | UnusableCertificateException e) {
            String source = file == null ? "Java's trust store" : "AWS_CA_BUNDLE";
            throw new UnusableCertificateException(
                    "cannot use %s: %s".formatted(source, e.getMessage()), e);
        }
    }

    /**
     * When the first authority in {@code AWS_CA_BUNDLE} expires. Empty without a usable bundle that
     * a connection has needed.
     */
    public static Optional<Expiry> expiry() {
        Path file = StoreVariable.AWS_CA_BUNDLE.file().orElse(null);
        try {
            return (file == null || !bundleInUse)
                    ? Optional.empty()
                    : Expiry.firstOf(PemFile.parse(file, read(file)).certificates());
        } catch (IOException | UnusableCertificateException reportedByEachRequest) {
            return Optional.empty();
        }
    }

    private static byte[] read(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IOException(Reasons.of(file, e), e);
        }
    }

    /** Prepares a socket whose handshake has not begun. */
    private Socket prepared(Socket socket) throws IOException {
        ClientContext.forgetSessions(sessions);
        socket.setSoLinger(true, LINGER_SECONDS);
        return socket;
    }

    /** A plain socket. The client connects it, and then asks this factory to add TLS. */
    @Override
    public Socket createSocket() {
        return HostAddresses.socket();
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
            throws IOException {
        return prepared(sockets.createSocket(plain, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return prepared(sockets.createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return prepared(sockets.createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort)
            throws IOException {
        return prepared(sockets.createSocket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
            throws IOException {
        return prepared(sockets.createSocket(host, port, local, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return sockets.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets.getSupportedCipherSuites();
    }
}
