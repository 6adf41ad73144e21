package io.metastore.cli.bench.report;

import org.jspecify.annotations.Nullable;

/**
 * A latency statistic, such as a percentile.
 *
 * @param label name in text reports
 * @param field name in JSON
 * @param millis null if no request succeeded
 */
record Statistic(String label, String field, @Nullable Double millis) {}
