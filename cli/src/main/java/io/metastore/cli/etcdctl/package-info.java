/** The commands of etcdctl, with its flags, output and exit codes. */
@NullMarked
package io.metastore.cli.etcdctl;

import org.jspecify.annotations.NullMarked;
