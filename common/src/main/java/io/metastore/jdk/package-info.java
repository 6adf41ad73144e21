/**
 * What the JDK lacks, or needs several lines for: daemon threads, digests, a listener for progress.
 */
@NullMarked
package io.metastore.jdk;

import org.jspecify.annotations.NullMarked;
