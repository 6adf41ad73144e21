/** The output formats of etcdctl. Knows responses, but not how they were requested. */
@NullMarked
package io.metastore.cli.etcdctl.output;

import org.jspecify.annotations.NullMarked;
