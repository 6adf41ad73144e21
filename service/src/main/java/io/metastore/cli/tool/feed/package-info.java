/**
 * The feed of a cluster's changes, read with etcd's API, and the agent that keeps it in the
 * location of a continuous backup.
 */
@NullMarked
package io.metastore.cli.tool.feed;

import org.jspecify.annotations.NullMarked;
