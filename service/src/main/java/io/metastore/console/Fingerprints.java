package io.metastore.console;

import io.metastore.jdk.Digests;
import java.util.Base64;
import java.util.HexFormat;

/** SHA-256 in the forms that browsers and paths need. */
final class Fingerprints {
    private static final int SHORT_BYTES = 8;

    private Fingerprints() {}

    /** The beginning of the digest, long enough to tell versions of a file apart. */
    static String hex(byte[] content) {
        return HexFormat.of().formatHex(Digests.sha256().digest(content), 0, SHORT_BYTES);
    }

    /** The whole digest as a content security policy names it. */
    static String forPolicy(byte[] content) {
        return "sha256-" + Base64.getEncoder().encodeToString(Digests.sha256().digest(content));
    }
}
