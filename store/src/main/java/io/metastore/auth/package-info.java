/**
 * The replicated state of authentication: users, roles, and what they may do. {@link
 * io.metastore.auth.PermissionCheck} has the permissions that each request needs.
 */
@NullMarked
package io.metastore.auth;

import org.jspecify.annotations.NullMarked;
