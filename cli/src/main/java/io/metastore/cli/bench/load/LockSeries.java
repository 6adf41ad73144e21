package io.metastore.cli.bench.load;

import io.metastore.cli.bench.report.Series;

/**
 * The measured operations of locks.
 *
 * @param lock acquiring the lock
 * @param unlock releasing the lock
 */
record LockSeries(Series lock, Series unlock) {}
