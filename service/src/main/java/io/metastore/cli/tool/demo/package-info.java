/** A cluster to try things on, made of ordinary members and an ordinary agent. */
@NullMarked
package io.metastore.cli.tool.demo;

import org.jspecify.annotations.NullMarked;
