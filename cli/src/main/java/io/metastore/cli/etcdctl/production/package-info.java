/** Finds what a running cluster lacks for production, for {@code diagnose}. It only reads. */
@NullMarked
package io.metastore.cli.etcdctl.production;

import org.jspecify.annotations.NullMarked;
