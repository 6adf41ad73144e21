/** Commands for members: alarms, defragmentation, leadership, membership and status. */
@NullMarked
package io.metastore.cli.etcdctl.cluster;

import org.jspecify.annotations.NullMarked;
