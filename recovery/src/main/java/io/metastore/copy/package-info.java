/**
 * What the backup agent and the follower of a standby stand on. They read no clock, start no thread
 * and open no connection by themselves, so the simulation runs them in virtual time. Members never
 * load these classes.
 */
@NullMarked
package io.metastore.copy;

import org.jspecify.annotations.NullMarked;
