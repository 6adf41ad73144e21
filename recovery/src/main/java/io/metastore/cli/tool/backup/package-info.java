/** The command {@code backup}, and the continuous backup as a source of other commands. */
@NullMarked
package io.metastore.cli.tool.backup;

import org.jspecify.annotations.NullMarked;
