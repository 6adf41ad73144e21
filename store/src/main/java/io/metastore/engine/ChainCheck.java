package io.metastore.engine;

import io.metastore.engine.EncodedHistory.Form;
import io.metastore.engine.delta.DamagedDeltaException;
import io.metastore.engine.delta.Delta;
import io.metastore.engine.delta.VersionEncoder;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Passes on the rows of a {@link SnapshotFile} as long as its deltas are intact and have bases. */
final class ChainCheck implements EncodedHistory.Receiver {
    private final BlockInput input;
    private final EncodedHistory.Receiver receiver;
    private @Nullable Keyspace chainKeyspace;
    private int chainTenant;
    private int chainVersions;

    ChainCheck(BlockInput input, EncodedHistory.Receiver receiver) {
        this.input = input;
        this.receiver = receiver;
    }

    @Override
    public void row(Keyspace keyspace, byte[] key, Form form, ByteBuffer stored) {
        if (form != Form.WHOLE && keyspace.role() != Keyspace.HISTORY) {
            throw input.corrupt("a delta is in keyspace " + keyspace);
        }
        if (form != Form.DELTA) {
            chainKeyspace = keyspace;
            chainTenant = keyspace.tenantOf(key);
            chainVersions = 1;
        } else if (keyspace != chainKeyspace || keyspace.tenantOf(key) != chainTenant) {
            throw input.corrupt("a delta has no base");
        } else if (++chainVersions > VersionEncoder.CHAIN_VERSIONS_MAX) {
            throw input.corrupt("a chain of deltas is too long");
        }
        try {
            if (form != Form.WHOLE) {
                Delta.verify(stored);
            }
            receiver.row(keyspace, key, form, stored);
        } catch (DamagedDeltaException e) {
            throw input.corrupt(String.valueOf(e.getMessage()));
        }
    }
}
