/**
 * Objects of Kubernetes as the users of kubectl know them: their names, their YAML and their
 * managers.
 */
@NullMarked
package io.metastore.cli.etcdctl.kubectl;

import org.jspecify.annotations.NullMarked;
