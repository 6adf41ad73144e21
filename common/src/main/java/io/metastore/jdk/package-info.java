/** What takes several lines with the JDK alone: daemon threads and digests. */
@NullMarked
package io.metastore.jdk;

import org.jspecify.annotations.NullMarked;
