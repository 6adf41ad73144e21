/**
 * Lives of three machines with the real consensus, whose administrator empties, restores and puts
 * back disks without a plan. The other lives assume one log for all time; these have several.
 */
package io.metastore.simulation.careless;
