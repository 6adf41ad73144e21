package io.metastore.etcdwal;

import com.google.protobuf.ByteString;

/**
 * The CRC-32C over the data of all records since the start of the log. etcd deletes old files, so
 * the checksum must continue from a given value, which the class of the JDK does not support.
 */
final class RollingChecksum {
    private static final int POLYNOMIAL = 0x82F63B78;
    private static final int[] TABLE = table();

    private int value;

    int value() {
        return value;
    }

    void set(int newValue) {
        value = newValue;
    }

    void update(ByteString data) {
        int register = ~value;
        for (int i = 0; i < data.size(); i++) {
            register = register >>> 8 ^ TABLE[(register ^ data.byteAt(i)) & 0xFF];
        }
        value = ~register;
    }

    private static int[] table() {
        int[] table = new int[256];
        for (int i = 0; i < table.length; i++) {
            int register = i;
            for (int bit = 0; bit < 8; bit++) {
                register = register >>> 1 ^ ((register & 1) == 0 ? 0 : POLYNOMIAL);
            }
            table[i] = register;
        }
        return table;
    }
}
