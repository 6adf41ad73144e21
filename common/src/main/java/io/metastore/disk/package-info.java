/**
 * Durable and atomic operations on files and directories, the encodings of users' text, and the
 * native library of RocksDB. Knows no file formats.
 */
@NullMarked
package io.metastore.disk;

import org.jspecify.annotations.NullMarked;
