/**
 * The connections of clients: how many there may be, what they may take of the member, and how they
 * end. {@link io.metastore.connection.ClientPipeline} shows the whole.
 */
@NullMarked
package io.metastore.connection;

import org.jspecify.annotations.NullMarked;
