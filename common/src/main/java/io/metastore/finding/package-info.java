/** The rules that judge the state of a cluster. Members and commands both run them. */
@NullMarked
package io.metastore.finding;

import org.jspecify.annotations.NullMarked;
