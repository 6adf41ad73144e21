/**
 * Runs a load. A {@link io.metastore.cli.bench.run.Workload} provides the requests, and {@link
 * io.metastore.cli.bench.run.Pacing} decides when they are due.
 */
@NullMarked
package io.metastore.cli.bench.run;

import org.jspecify.annotations.NullMarked;
