/**
 * The certificates of a member, which it reads again when they change, and its side of a handshake.
 */
@NullMarked
package io.metastore.tls.member;

import org.jspecify.annotations.NullMarked;
