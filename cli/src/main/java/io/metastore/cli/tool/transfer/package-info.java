/** Receives a backup from a member and verifies it. */
@NullMarked
package io.metastore.cli.tool.transfer;

import org.jspecify.annotations.NullMarked;
