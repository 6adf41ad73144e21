/** Issues certificates and writes them to files: for {@code metastore cert} and automatic TLS. */
@NullMarked
package io.metastore.tls.issue;

import org.jspecify.annotations.NullMarked;
