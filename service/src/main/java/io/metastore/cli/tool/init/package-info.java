/**
 * {@code metastore init}: the files for the machines of a new cluster. It contacts none of them.
 */
@NullMarked
package io.metastore.cli.tool.init;

import org.jspecify.annotations.NullMarked;
