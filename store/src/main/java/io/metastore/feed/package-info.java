/** The changes of a cluster, as continuous backups and standbys carry them. */
@NullMarked
package io.metastore.feed;

import org.jspecify.annotations.NullMarked;
