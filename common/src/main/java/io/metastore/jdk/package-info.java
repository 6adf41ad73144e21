/**
 * What the JDK lacks, or needs several lines for: daemon threads, digests, a listener for progress,
 * connections to any address of a name.
 */
@NullMarked
package io.metastore.jdk;

import org.jspecify.annotations.NullMarked;
