/** The output formats of etcdctl. Knows responses, but not how they were requested. */
@NullMarked
package io.metastore.cli.output;

import org.jspecify.annotations.NullMarked;
