/** The follower that imports the feed of a cluster into its standby. */
@NullMarked
package io.metastore.copy.follower;

import org.jspecify.annotations.NullMarked;
