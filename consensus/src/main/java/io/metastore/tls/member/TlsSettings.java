package io.metastore.tls.member;

import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * TLS for one kind of connections: those with clients or those with other members.
 *
 * @param server what the member presents to those who connect to it; without, there is no TLS
 * @param client what it presents to those it connects to; the same if empty
 * @param trust what the other side must present
 * @param versions allowed versions in Java's names, such as {@code TLSv1.3}; 1.2 and 1.3 if empty
 * @param cipherSuites allowed cipher suites of TLS 1.2; Java's default if empty. Those of TLS 1.3
 *     are always allowed
 */
public record TlsSettings(
        Optional<KeyFiles> server,
        Optional<KeyFiles> client,
        TrustSettings trust,
        List<String> versions,
        List<String> cipherSuites) {
    /** Connections without TLS. */
    public static final TlsSettings NONE =
            new TlsSettings(
                    Optional.empty(), Optional.empty(), TrustSettings.SYSTEM, List.of(), List.of());

    public TlsSettings {
        versions = versions.isEmpty() ? List.of("TLSv1.3", "TLSv1.2") : List.copyOf(versions);
        cipherSuites = List.copyOf(cipherSuites);
    }

    /** Whether there is TLS at all. */
    public boolean areOn() {
        return server.isPresent();
    }

    /** All files that are read. */
    List<Path> files() {
        Stream<Path> own =
                Stream.concat(server.stream(), client.stream())
                        .flatMap(files -> Stream.of(files.certificate(), files.key()));
        Stream<Path> trusted =
                Stream.concat(trust.authorities().stream(), trust.revocations().stream());
        return Stream.concat(own, trusted).distinct().toList();
    }
}
