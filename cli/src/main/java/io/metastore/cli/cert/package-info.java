/**
 * {@code metastore cert}: an authority and certificates for the members and clients of a cluster.
 */
@NullMarked
package io.metastore.cli.cert;

import org.jspecify.annotations.NullMarked;
