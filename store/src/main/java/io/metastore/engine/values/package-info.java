/**
 * Files that large records are appended to, so that a database need not flush and merge them (ADR
 * 0109). This package knows nothing of the rows that point into the files.
 */
@NullMarked
package io.metastore.engine.values;

import org.jspecify.annotations.NullMarked;
