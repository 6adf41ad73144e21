/**
 * Shows root what the JVM does: its threads, and recordings of the Flight Recorder. Nothing here
 * may reveal a key, a value or a secret of the process, so there are no heap dumps.
 */
@NullMarked
package io.metastore.rest.debug;

import org.jspecify.annotations.NullMarked;
