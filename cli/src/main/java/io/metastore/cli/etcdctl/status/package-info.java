/** The command {@code status}, and how it and {@code diagnose} learn the state of a cluster. */
@NullMarked
package io.metastore.cli.etcdctl.status;

import org.jspecify.annotations.NullMarked;
