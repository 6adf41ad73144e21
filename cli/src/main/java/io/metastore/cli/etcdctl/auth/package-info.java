/** Commands for users, roles and authentication. */
@NullMarked
package io.metastore.cli.etcdctl.auth;

import org.jspecify.annotations.NullMarked;
