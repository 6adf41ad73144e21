package io.metastore.console;

import java.util.Base64;
import java.util.HexFormat;

/** SHA-256 in the forms that browsers and paths need. */
final class Digests {
    private static final int SHORT_BYTES = 8;

    private Digests() {}

    /** The beginning of the digest, long enough to tell versions of a file apart. */
    static String hex(byte[] content) {
        return HexFormat.of()
                .formatHex(io.metastore.jdk.Digests.sha256().digest(content), 0, SHORT_BYTES);
    }

    /** The whole digest as a content security policy names it. */
    static String forPolicy(byte[] content) {
        return "sha256-"
                + Base64.getEncoder()
                        .encodeToString(io.metastore.jdk.Digests.sha256().digest(content));
    }
}
