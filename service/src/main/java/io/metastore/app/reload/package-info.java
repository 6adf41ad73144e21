/** Changes settings while the member runs: from its files, and the log level for some time. */
@NullMarked
package io.metastore.app.reload;

import org.jspecify.annotations.NullMarked;
