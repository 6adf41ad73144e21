package io.metastore.tls.member;

import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The cipher suites that Java supports, under their standard names. */
public final class CipherSuites {
    private CipherSuites() {}

    /** All names, in Java's order of preference. */
    public static List<String> supported() {
        try {
            return Arrays.stream(
                            SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites())
                    .filter(name -> !name.endsWith("_SCSV"))
                    .toList();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Java has no TLS", e);
        }
    }

    /** The chosen suites and those of TLS 1.3, or none if the choice is left to Java. */
    static List<String> enabled(List<String> chosen) {
        return chosen.isEmpty()
                ? chosen
                : Stream.concat(
                                supported().stream().filter(name -> !name.contains("_WITH_")),
                                chosen.stream())
                        .distinct()
                        .toList();
    }
}
