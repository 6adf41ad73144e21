/**
 * The kinds of load: which requests the clients of a benchmark send, with which keys and values.
 */
@NullMarked
package io.metastore.cli.bench.load;

import org.jspecify.annotations.NullMarked;
