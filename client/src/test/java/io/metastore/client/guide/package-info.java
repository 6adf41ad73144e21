/** The examples of {@code docs/using/sdk.md}. */
@NullMarked
package io.metastore.client.guide;

import org.jspecify.annotations.NullMarked;
