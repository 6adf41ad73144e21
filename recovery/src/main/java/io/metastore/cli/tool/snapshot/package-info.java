/** The command {@code snapshot}: saves snapshots to files or S3, and reads them. */
@NullMarked
package io.metastore.cli.tool.snapshot;

import org.jspecify.annotations.NullMarked;
