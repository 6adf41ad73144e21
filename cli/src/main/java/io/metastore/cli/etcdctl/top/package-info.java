/** The command {@code top}: who causes the load, and which prefixes take the space. */
@NullMarked
package io.metastore.cli.etcdctl.top;

import org.jspecify.annotations.NullMarked;
