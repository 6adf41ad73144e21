/**
 * The log: its lines, its two layouts and its outputs. This package only depends on the log
 * manager, so all other packages can use it.
 */
@NullMarked
package io.metastore.log;

import org.jspecify.annotations.NullMarked;
