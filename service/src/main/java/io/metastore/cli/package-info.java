/** The command line: chooses the command and runs it. Only {@code server} starts Quarkus. */
@NullMarked
package io.metastore.cli;

import org.jspecify.annotations.NullMarked;
