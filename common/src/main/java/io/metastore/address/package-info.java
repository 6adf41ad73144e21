/** Hosts and ports of members, from URLs and from the SRV records of a domain. */
@NullMarked
package io.metastore.address;

import org.jspecify.annotations.NullMarked;
