package io.metastore.engine;

import com.google.protobuf.ByteString;

/**
 * What is known of a record in the history without rebuilding it from deltas, or reading its value
 * file.
 *
 * @param checksum the CRC32C of the whole record
 */
public record Outline(ByteString userKey, int checksum) {}
