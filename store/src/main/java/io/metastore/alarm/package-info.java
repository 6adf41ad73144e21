/** Alarms as part of the replicated state. Other packages decide what an alarm forbids. */
@NullMarked
package io.metastore.alarm;

import org.jspecify.annotations.NullMarked;
