/** Commands that hold a lock or take part in an election. */
@NullMarked
package io.metastore.cli.etcdctl.lock;

import org.jspecify.annotations.NullMarked;
