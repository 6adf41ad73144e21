package io.metastore.tls;

import java.security.cert.X509Certificate;
import java.util.Set;

/**
 * The names of which a certificate must have one. Without any, all are allowed.
 *
 * @param commonNames allowed common names
 * @param hostNames allowed host names and IP addresses
 * @param serversOnly whether a certificate must be for a server if there are no names. The users of
 *     a cluster often have certificates of the same authority as its members
 */
public record AllowedNames(Set<String> commonNames, Set<String> hostNames, boolean serversOnly) {
    public static final AllowedNames ALL = new AllowedNames(Set.of(), Set.of());

    /** All names, but only certificates with which a member could also accept connections. */
    public static final AllowedNames OF_SERVERS = new AllowedNames(Set.of(), Set.of(), true);

    public AllowedNames(Set<String> commonNames, Set<String> hostNames) {
        this(commonNames, hostNames, false);
    }

    public AllowedNames {
        commonNames = Set.copyOf(commonNames);
        hostNames = Set.copyOf(hostNames);
    }

    boolean areAll() {
        return commonNames.isEmpty() && hostNames.isEmpty();
    }

    boolean allow(X509Certificate certificate) {
        if (areAll()) {
            return !serversOnly || Purpose.SERVER.isAllowedBy(certificate);
        }
        return commonNames.contains(CertificateNames.commonName(certificate))
                || hostNames.stream().anyMatch(host -> CertificateNames.isFor(certificate, host));
    }
}
