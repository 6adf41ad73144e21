/**
 * Reads and writes files in bbolt's format: buckets of sorted rows on pages. Files are written
 * sequentially from sorted rows and read row by row. Memory use does not depend on the size of the
 * file. Knows pages, buckets, keys and values, but not their meaning.
 */
@NullMarked
package io.metastore.bbolt;

import org.jspecify.annotations.NullMarked;
