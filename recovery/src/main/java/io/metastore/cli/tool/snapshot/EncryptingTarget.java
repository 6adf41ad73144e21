package io.metastore.cli.tool.snapshot;

import io.metastore.continuous.BackupKey;
import io.metastore.continuous.EncryptedSnapshot;
import io.metastore.disk.SnapshotTarget;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import org.jspecify.annotations.Nullable;

/** Encrypts a snapshot on its way to another target. */
final class EncryptingTarget implements SnapshotTarget {
    private final SnapshotTarget target;
    private final BackupKey key;
    private @Nullable WritableByteChannel plain;

    EncryptingTarget(SnapshotTarget target, BackupKey key) {
        this.target = target;
        this.key = key;
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            plain().write(bytes);
        }
    }

    private WritableByteChannel plain() throws IOException {
        if (plain == null) {
            plain = Channels.newChannel(EncryptedSnapshot.writing(new Encrypted(), key));
        }
        return plain;
    }

    private final class Encrypted extends OutputStream {
        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int count) throws IOException {
            target.write(ByteBuffer.wrap(bytes, from, count));
        }
    }

    @Override
    public void complete() throws IOException {
        plain().close();
        target.complete();
    }

    @Override
    public void close() throws IOException {
        target.close();
    }
}
