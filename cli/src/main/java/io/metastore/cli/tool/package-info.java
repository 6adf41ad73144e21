/**
 * What the command-line tools have in common: output, errors, progress and types of options. The
 * commands are in the packages below. Other packages do the work on files and data directories.
 */
@NullMarked
package io.metastore.cli.tool;

import org.jspecify.annotations.NullMarked;
