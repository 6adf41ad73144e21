package io.metastore.etcdwal;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Determines the size of a record from its own fields: type, checksum and, except in a checksum
 * record, data.
 */
final class RecordLength {
    /** The size of the required part of a record: three tags and three numbers. */
    static final int BYTES = 32;

    private static final int TYPE = WireFormat.WIRETYPE_VARINT | 1 << 3;
    private static final int CRC = WireFormat.WIRETYPE_VARINT | 2 << 3;
    private static final int DATA = WireFormat.WIRETYPE_LENGTH_DELIMITED | 3 << 3;

    private RecordLength() {}

    /** Returns the size of the record that starts here; 0 if this is not a record. */
    static long of(ByteBuffer start) {
        CodedInputStream input = CodedInputStream.newInstance(start);
        try {
            if (input.readTag() != TYPE) {
                return 0;
            }
            long type = input.readInt64();
            if (input.readTag() != CRC) {
                return 0;
            }
            input.readUInt32();
            if (type == RecordReader.CHECKSUM) {
                return input.getTotalBytesRead();
            }
            if (input.readTag() != DATA) {
                return 0;
            }
            int data = input.readRawVarint32();
            return data < 0 ? 0 : (long) input.getTotalBytesRead() + data;
        } catch (IOException e) {
            return 0;
        }
    }
}
