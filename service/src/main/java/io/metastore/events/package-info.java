/**
 * Creates log lines about the cluster for operators: one line for each change, and one per minute
 * while there is a problem. It compares what a member observes with earlier observations. The
 * package uses no clock, no threads and no output. Called by one thread, except {@code Timeline},
 * which keeps the latest lines.
 */
@NullMarked
package io.metastore.events;

import org.jspecify.annotations.NullMarked;
