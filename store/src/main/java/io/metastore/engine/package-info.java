/**
 * An ordered, atomic byte store behind one interface. It knows rows and keyspaces, but not
 * revisions or leases, and of the log only the applied index and term that it stores with the data.
 */
@NullMarked
package io.metastore.engine;

import org.jspecify.annotations.NullMarked;
