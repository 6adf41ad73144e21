/** Sends spans to a collector. Only this package knows OpenTelemetry. */
@NullMarked
package io.metastore.tracing.otlp;

import org.jspecify.annotations.NullMarked;
