/**
 * Runs unchanged code that has threads, clocks, files and sockets of its own in the steps of a
 * {@link io.metastore.simulation.process.Scheduler}. It needs Java 25 and the {@link
 * io.metastore.simulation.jvm.Agent}, and knows nothing about Raft (docs/adr/0077).
 */
package io.metastore.simulation.jvm;
