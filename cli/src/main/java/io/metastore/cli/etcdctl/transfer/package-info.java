/** Commands that copy many keys: export, import and mirrors. */
@NullMarked
package io.metastore.cli.etcdctl.transfer;

import org.jspecify.annotations.NullMarked;
