/**
 * TLS: the certificates that a member uses, which ones of others it accepts, and how it takes new
 * ones from disk while it runs. Knows nothing about what is sent over the connections.
 */
@NullMarked
package io.metastore.tls;

import org.jspecify.annotations.NullMarked;
