/**
 * Conditions on the fields of values, for JSON and for the objects of Kubernetes. Members use them
 * in searches, and commands do when the server cannot.
 */
@NullMarked
package io.metastore.query;

import org.jspecify.annotations.NullMarked;
