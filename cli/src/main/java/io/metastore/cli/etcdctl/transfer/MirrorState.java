package io.metastore.cli.etcdctl.transfer;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a mirror remembers in the destination, so that it can continue there from any machine.
 *
 * @param revision the last revision of the source that is copied completely; 0 while keys are
 *     compared
 * @param owned whether the destination had no other keys at first, so that keys which the source
 *     does not have can be deleted
 */
record MirrorState(long revision, boolean owned) {
    /** Mirrors do not copy keys with this prefix. */
    static final ByteString PREFIX = ByteString.copyFromUtf8("metastore/mirror/");

    private static final Pattern TEXT = Pattern.compile("revision=(\\d+) owned=(true|false)");

    /** The key for the state. Each source and each pair of prefixes has its own. */
    static ByteString key(long sourceCluster, ByteString prefix, ByteString targetPrefix) {
        return PREFIX.concat(ByteString.copyFromUtf8("%016x ".formatted(sourceCluster)))
                .concat(prefix)
                .concat(ByteString.copyFromUtf8(" to "))
                .concat(targetPrefix);
    }

    ByteString write() {
        return ByteString.copyFromUtf8("revision=%d owned=%s".formatted(revision, owned));
    }

    static Optional<MirrorState> read(ByteString value) {
        Matcher fields = TEXT.matcher(value.toStringUtf8());
        return fields.matches()
                ? Optional.of(
                        new MirrorState(
                                Long.parseLong(fields.group(1)),
                                Boolean.parseBoolean(fields.group(2))))
                : Optional.empty();
    }
}
