package io.metastore.engine.delta;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.metastore.api.mvccpb.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * What a record of the history has before its value.
 *
 * @param version 0 in a tombstone
 * @param valueOffset where the value begins in the record
 */
public record RecordHead(ByteString key, long version, int valueOffset) {
    private static final RecordHead NONE = new RecordHead(ByteString.EMPTY, 0, 0);

    /** An engine stores any bytes. Those that are no record have an empty key and the version 0. */
    public static RecordHead of(ByteBuffer record) {
        try {
            return read(CodedInputStream.newInstance(record));
        } catch (IOException noRecord) {
            return NONE;
        }
    }

    private static RecordHead read(CodedInputStream input) throws IOException {
        ByteString key = ByteString.EMPTY;
        long version = 0;
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case KeyValue.KEY_FIELD_NUMBER -> key = input.readBytes();
                case KeyValue.VERSION_FIELD_NUMBER -> version = input.readInt64();
                case KeyValue.VALUE_FIELD_NUMBER -> {
                    int unusedLength = input.readRawVarint32();
                    return new RecordHead(key, version, input.getTotalBytesRead());
                }
                default -> input.skipField(tag);
            }
        }
        return new RecordHead(key, version, input.getTotalBytesRead());
    }
}
