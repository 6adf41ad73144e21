package io.metastore.backup;

import io.metastore.jdk.Digests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.security.MessageDigest;

/** Passes bytes on to another channel and computes their digest. */
final class DigestingChannel implements WritableByteChannel {
    private final WritableByteChannel target;
    private final MessageDigest digest = Digests.sha256();

    DigestingChannel(WritableByteChannel target) {
        this.target = target;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        ByteBuffer offered = source.duplicate();
        int taken = target.write(source);
        digest.update(offered.limit(offered.position() + taken));
        return taken;
    }

    /** Returns the digest of everything written. Write nothing afterwards. */
    byte[] digest() {
        return digest.digest();
    }

    @Override
    public boolean isOpen() {
        return target.isOpen();
    }

    @Override
    public void close() throws IOException {
        target.close();
    }
}
