/** Finds objects of Kubernetes by the names of kubectl, and shows their history. */
@NullMarked
package io.metastore.cli.etcdctl.objects;

import org.jspecify.annotations.NullMarked;
