/**
 * The results of a load as text and JSON. A {@link io.metastore.cli.bench.report.Series} records
 * the latencies of one kind of request.
 */
@NullMarked
package io.metastore.cli.bench.report;

import org.jspecify.annotations.NullMarked;
