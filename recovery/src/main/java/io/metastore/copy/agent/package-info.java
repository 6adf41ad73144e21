/** The agent that keeps the feed of a cluster in the location of a continuous backup. */
@NullMarked
package io.metastore.copy.agent;

import org.jspecify.annotations.NullMarked;
