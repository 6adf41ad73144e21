/** What applies to all gRPC calls, also to those of the gateway. */
@NullMarked
package io.metastore.grpc.interceptor;

import org.jspecify.annotations.NullMarked;
