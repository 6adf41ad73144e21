/** Gives the backup agent and the follower their connections, their log and their port. */
@NullMarked
package io.metastore.cli.tool.agent;

import org.jspecify.annotations.NullMarked;
