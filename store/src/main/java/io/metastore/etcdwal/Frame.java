package io.metastore.etcdwal;

import java.nio.ByteBuffer;

/**
 * A record with its padding.
 *
 * @param content the record and its padding
 * @param recordBytes the size of the record
 */
record Frame(ByteBuffer content, int recordBytes) {
    ByteBuffer bytes() {
        return content.slice(0, recordBytes);
    }
}
