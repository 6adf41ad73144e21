package io.metastore.tls.member;

import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import java.util.List;
import java.util.Optional;

public final class TestTls {
    private TestTls() {}

    /** TLS with default versions and cipher suites. */
    public static TlsSettings of(KeyFiles server, TrustSettings trust) {
        return new TlsSettings(Optional.of(server), Optional.empty(), trust, List.of(), List.of());
    }
}
