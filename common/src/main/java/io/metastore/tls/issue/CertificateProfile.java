package io.metastore.tls.issue;

import java.time.Duration;
import java.util.List;

/**
 * What a certificate is for.
 *
 * @param commonName who presents it; the user name if clients sign in with certificates
 * @param hosts host names and IP addresses at which its owner can be reached; empty for clients
 * @param server whether its owner accepts connections. Every owner may open some
 * @param validity how long it is valid from now on
 */
public record CertificateProfile(
        String commonName, List<String> hosts, boolean server, Duration validity) {
    public CertificateProfile {
        hosts = List.copyOf(hosts);
    }

    /** A certificate for clients only. */
    public static CertificateProfile client(String commonName, Duration validity) {
        return new CertificateProfile(commonName, List.of(), false, validity);
    }
}
