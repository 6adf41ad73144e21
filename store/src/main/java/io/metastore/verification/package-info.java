/**
 * Checks whether all members have the same data: compares their hashes and determines which members
 * are wrong. Callers provide the hashes, receive the results and decide when to run a check.
 */
@NullMarked
package io.metastore.verification;

import org.jspecify.annotations.NullMarked;
