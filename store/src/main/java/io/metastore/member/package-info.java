/**
 * The members of the cluster as part of the replicated state: the member list, ids and peer URLs.
 */
@NullMarked
package io.metastore.member;

import org.jspecify.annotations.NullMarked;
