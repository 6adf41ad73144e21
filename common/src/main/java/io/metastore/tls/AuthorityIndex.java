package io.metastore.tls;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;

/**
 * Finds those among many authorities that have issued a certificate, without trying them all.
 * Immutable.
 */
public final class AuthorityIndex {
    public static final AuthorityIndex EMPTY = new AuthorityIndex(List.of());

    private final Map<X500Principal, List<X509Certificate>> bySubject = new HashMap<>();

    public AuthorityIndex(Collection<X509Certificate> authorities) {
        for (X509Certificate authority : authorities) {
            X500Principal subject = authority.getSubjectX500Principal();
            bySubject.computeIfAbsent(subject, first -> new ArrayList<>()).add(authority);
        }
    }

    public boolean isEmpty() {
        return bySubject.isEmpty();
    }

    /** Whether a certificate is one that may issue others. */
    public static boolean isAuthority(X509Certificate certificate) {
        return Authorities.mayIssue(certificate);
    }

    /** The authorities to which a valid chain leads first. Those above them do not vouch for it. */
    public List<X509Certificate> nearestTo(List<X509Certificate> chain) {
        List<X509Certificate> all = issuersOf(chain);
        return all.stream()
                .filter(upper -> all.stream().noneMatch(lower -> isAbove(upper, lower, chain)))
                .toList();
    }

    /** Whether the chain can only lead to one authority through the key of another. */
    private static boolean isAbove(
            X509Certificate upper, X509Certificate lower, List<X509Certificate> chain) {
        if (upper.getPublicKey().equals(lower.getPublicKey())) {
            return false;
        }
        List<X509Certificate> without = new ArrayList<>(chain);
        without.subList(1, without.size())
                .removeIf(link -> link.getPublicKey().equals(lower.getPublicKey()));
        return !new Authorities(List.of(upper)).accept(without);
    }

    /** Those of these authorities that have signed another one, which has a key of its own. */
    public List<X509Certificate> above(X509Certificate lower) {
        return namedBy(lower)
                .filter(upper -> !upper.getPublicKey().equals(lower.getPublicKey()))
                .filter(upper -> mayHaveIssued(upper, lower))
                .filter(upper -> Authorities.hasSigned(upper, lower))
                .toList();
    }

    /** The authorities whose subject is the issuer of a certificate. */
    private Stream<X509Certificate> namedBy(X509Certificate issued) {
        return bySubject.getOrDefault(issued.getIssuerX500Principal(), List.of()).stream();
    }

    /** Whether an authority has signed itself, so that nothing is above it. */
    public static boolean isRoot(X509Certificate authority) {
        return authority.getSubjectX500Principal().equals(authority.getIssuerX500Principal())
                && Authorities.hasSigned(authority, authority);
    }

    /** The authorities to which a valid chain leads. */
    public List<X509Certificate> issuersOf(List<X509Certificate> chain) {
        return chain.stream()
                .flatMap(issued -> namedBy(issued).filter(upper -> mayHaveIssued(upper, issued)))
                .distinct()
                .filter(authority -> new Authorities(List.of(authority)).accept(chain))
                .toList();
    }

    /**
     * Control planes give all their authorities the same name, but these differ in their key
     * identifiers.
     */
    private static boolean mayHaveIssued(X509Certificate authority, X509Certificate issued) {
        byte[] own = authority.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        byte[] wanted = issued.getExtensionValue(Extension.authorityKeyIdentifier.getId());
        if (own == null || wanted == null) {
            return true;
        }
        try {
            byte[] named =
                    AuthorityKeyIdentifier.getInstance(content(wanted)).getKeyIdentifierOctets();
            return named == null
                    || Arrays.equals(
                            named,
                            SubjectKeyIdentifier.getInstance(content(own)).getKeyIdentifier());
        } catch (IllegalArgumentException | IllegalStateException malformed) {
            return false;
        }
    }

    private static byte[] content(byte[] extension) {
        return ASN1OctetString.getInstance(extension).getOctets();
    }
}
