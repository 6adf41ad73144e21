package io.metastore.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies the certificates of the other side: issued by a trusted authority for this side of a
 * connection, not revoked, and with an allowed name. Any thread.
 */
public final class PeerTrust extends X509ExtendedTrustManager {
    private final Authorities authorities;
    private final List<X509CRL> revocations;
    private final AllowedNames names;
    private final boolean anyServer;
    private final InstantSource clock;

    /** The first date on which a verdict of this object may cease to hold. */
    private final AtomicReference<Instant> verdictsEnd = new AtomicReference<>(Instant.MAX);

    private Supplier<AuthorityIndex> ofTenants = () -> AuthorityIndex.EMPTY;

    private PeerTrust(
            Authorities authorities,
            List<X509CRL> revocations,
            TrustSettings settings,
            InstantSource clock) {
        this.clock = clock;
        this.authorities = authorities;
        this.revocations = List.copyOf(revocations);
        this.names = settings.names();
        this.anyServer = settings.anyServer();
    }

    public static PeerTrust of(TrustSettings settings, FileContents contents) {
        return of(settings, contents, InstantSource.system());
    }

    public static PeerTrust of(TrustSettings settings, FileContents contents, InstantSource clock) {
        Authorities authorities =
                settings.authorities()
                        .map(file -> PemFile.parse(file, contents.of(file)).certificates())
                        .map(Authorities::new)
                        .orElseGet(Authorities::ofSystem);
        List<X509CRL> revocations =
                settings.revocations()
                        .map(file -> PemFile.revocations(file, contents.of(file)))
                        .orElse(List.of());
        return new PeerTrust(authorities, revocations, settings, clock);
    }

    /**
     * Accepts the clients of further authorities too, whatever their names. To be called before any
     * handshake.
     */
    public PeerTrust alsoTrusting(Supplier<AuthorityIndex> further) {
        ofTenants = further;
        return this;
    }

    /** Whether a client would be accepted without the further authorities. */
    public boolean isOwnClient(List<X509Certificate> chain) {
        try {
            check(chain.toArray(X509Certificate[]::new), Purpose.CLIENT);
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    /**
     * Whether the certificates of an authority could pass for those of the own ones, or the other
     * way round.
     */
    public boolean isRelatedTo(X509Certificate authority) {
        return authorities.areRelatedTo(authority);
    }

    /** The own authorities, valid or not. */
    public List<X509Certificate> authorities() {
        return authorities.certificates();
    }

    /**
     * Whether a certificate has expired on which an accepted handshake may have relied. A resumed
     * session passes no trust manager, so the sessions that were made with this one must then be
     * dropped.
     */
    public boolean hasOutdatedVerdicts() {
        return clock.instant().isAfter(verdictsEnd.get());
    }

    /** Verifies the chain of a server apart from any handshake, and so without its host name. */
    public void checkServerChain(X509Certificate[] chain) throws CertificateException {
        if (!anyServer) {
            check(chain, Purpose.SERVER);
        }
    }

    private void noteVerdict(X509Certificate[] chain, List<X509Certificate> issuers, Instant now) {
        Stream.concat(Stream.of(chain), issuers.stream())
                .map(certificate -> certificate.getNotAfter().toInstant())
                .filter(end -> !end.isBefore(now))
                .forEach(
                        end ->
                                verdictsEnd.updateAndGet(
                                        first -> end.isBefore(first) ? end : first));
    }

    private void checkUse(X509Certificate[] chain, Purpose purpose) throws CertificateException {
        purpose.require(chain[0]);
        for (X509Certificate certificate : chain) {
            if (revocations.stream().anyMatch(list -> list.isRevoked(certificate))) {
                throw new CertificateException(
                        "certificate serial %x revoked".formatted(certificate.getSerialNumber()));
            }
        }
    }

    private void check(X509Certificate[] chain, Purpose purpose) throws CertificateException {
        Instant now = clock.instant();
        authorities.verify(List.of(chain), now);
        noteVerdict(chain, authorities.certificates(), now);
        checkUse(chain, purpose);
        if (!names.allow(chain[0])) {
            throw new CertificateException(
                    "the certificate of %s %s"
                            .formatted(
                                    chain[0].getSubjectX500Principal(),
                                    names.areAll()
                                            ? "is for clients, not for members"
                                            : "has none of the allowed names"));
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        Instant now = clock.instant();
        List<X509Certificate> issuers = ofTenants.get().issuersOf(List.of(chain));
        if (issuers.isEmpty()) {
            check(chain, Purpose.CLIENT);
        } else {
            checkUse(chain, Purpose.CLIENT);
            noteVerdict(chain, issuers, now);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        checkServer(chain, engine.getHandshakeSession());
    }

    /** For Java's own HTTP client. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        checkServer(chain, ((SSLSocket) socket).getHandshakeSession());
    }

    private void checkServer(X509Certificate[] chain, SSLSession session)
            throws CertificateException {
        if (!anyServer) {
            check(chain, Purpose.SERVER);
            ServerName.verify(chain[0], Objects.requireNonNullElse(session.getPeerHost(), ""));
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
        throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
        throw unused();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
        throw unused();
    }

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("members accept clients only with engines");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        // A list with those of tenants would show them to everybody, and outgrow the handshake.
        return ofTenants.get().isEmpty()
                ? authorities.certificates().toArray(X509Certificate[]::new)
                : new X509Certificate[0];
    }
}
