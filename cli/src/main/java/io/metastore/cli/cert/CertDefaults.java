package io.metastore.cli.cert;

import io.metastore.tls.issue.CertificateProfile;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What the certificates of {@code cert} and {@code init} have in common. */
public final class CertDefaults {
    public static final int DAYS = 365;
    public static final int DAYS_OF_AUTHORITY = 3650;

    /** Tools on the same machine use these. */
    private static final List<String> LOCAL = List.of("localhost", "127.0.0.1", "::1");

    private CertDefaults() {}

    /** A member's certificate is valid for localhost and for the given hosts. */
    public static CertificateProfile member(String name, List<String> hosts, Duration validity) {
        List<String> all = Stream.concat(LOCAL.stream(), hosts.stream()).distinct().toList();
        return new CertificateProfile(name, all, true, validity);
    }
}
