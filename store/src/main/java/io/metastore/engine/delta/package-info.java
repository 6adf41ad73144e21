/**
 * Encodes a version of a key as its difference from another one (ADR 0086). {@link VersionEncoder}
 * decides which versions are encoded in memory, and {@link Delta} has the format. It knows no
 * engine.
 */
@NullMarked
package io.metastore.engine.delta;

import org.jspecify.annotations.NullMarked;
