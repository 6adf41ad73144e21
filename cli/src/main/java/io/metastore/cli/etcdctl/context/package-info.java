/** Named connections to clusters, which the user stores in a file. */
@NullMarked
package io.metastore.cli.etcdctl.context;

import org.jspecify.annotations.NullMarked;
