/** Commands for leases. */
@NullMarked
package io.metastore.cli.etcdctl.lease;

import org.jspecify.annotations.NullMarked;
