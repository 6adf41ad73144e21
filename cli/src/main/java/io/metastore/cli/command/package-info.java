/** What all commands have in common: their description, the connection and the output. */
@NullMarked
package io.metastore.cli.command;

import org.jspecify.annotations.NullMarked;
