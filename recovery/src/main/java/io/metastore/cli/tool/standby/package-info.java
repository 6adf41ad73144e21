/** The follower that keeps a standby equal to its primary, and the commands that promote it. */
@NullMarked
package io.metastore.cli.tool.standby;

import org.jspecify.annotations.NullMarked;
