/**
 * The checks of dates that Java's TLS lacks. They are in this module because it is the only one
 * that the Java client, the commands and the operator share.
 */
@NullMarked
package io.metastore.api.tls;

import org.jspecify.annotations.NullMarked;
