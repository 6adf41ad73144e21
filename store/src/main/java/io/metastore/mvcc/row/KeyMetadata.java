package io.metastore.mvcc.row;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.EngineException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The metadata of a version: everything but its key and value. It suffices to write the next
 * version and to evaluate most compares of a txn. It is encoded as a {@code mvccpb.KeyValue} with
 * only these fields, so it can be read both from a whole record and from the metadata that an
 * engine stores separately.
 *
 * @param createRevision the revision that created the key
 * @param modRevision the revision that wrote this version
 * @param version the number of versions since the key was created, including this one
 * @param lease the lease that the key is attached to; 0 for none
 */
public record KeyMetadata(long createRevision, long modRevision, long version, long lease) {
    /** Returns the metadata of a version. */
    public static KeyMetadata of(KeyValue version) {
        return new KeyMetadata(
                version.getCreateRevision(),
                version.getModRevision(),
                version.getVersion(),
                version.getLease());
    }

    /**
     * Returns the encoded metadata of an encoded record, as {@link io.metastore.engine.RowMetadata}
     * requires.
     *
     * @throws EngineException if the bytes are not a record
     */
    public static byte[] ofRow(byte[] row) {
        return parse(row).withKey(ByteString.EMPTY).toByteArray();
    }

    /**
     * Decodes the metadata from an encoded record or from encoded metadata. Skips key and value.
     *
     * @throws EngineException if the bytes are neither
     */
    public static KeyMetadata parse(byte[] row) {
        try {
            return parse(CodedInputStream.newInstance(row));
        } catch (IOException e) {
            throw new EngineException("record of " + row.length + " bytes is damaged", e);
        }
    }

    /** Like {@link #parse(byte[])}. It does not touch the bytes of key and value. */
    public static KeyMetadata parse(ByteBuffer row) {
        try {
            return parse(CodedInputStream.newInstance(row));
        } catch (IOException e) {
            throw new EngineException("record of " + row.remaining() + " bytes is damaged", e);
        }
    }

    private static KeyMetadata parse(CodedInputStream input) throws IOException {
        long createRevision = 0;
        long modRevision = 0;
        long version = 0;
        long lease = 0;
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case KeyValue.CREATE_REVISION_FIELD_NUMBER -> createRevision = input.readInt64();
                case KeyValue.MOD_REVISION_FIELD_NUMBER -> modRevision = input.readInt64();
                case KeyValue.VERSION_FIELD_NUMBER -> version = input.readInt64();
                case KeyValue.LEASE_FIELD_NUMBER -> lease = input.readInt64();
                default -> input.skipField(tag);
            }
        }
        return new KeyMetadata(createRevision, modRevision, version, lease);
    }

    /** The version of a key without its value. */
    public KeyValue withKey(ByteString key) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setCreateRevision(createRevision)
                .setModRevision(modRevision)
                .setVersion(version)
                .setLease(lease)
                .build();
    }
}
