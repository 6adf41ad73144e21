package io.metastore.grpc;

import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.metastore.grpc.interceptor.CallInterceptors;
import io.metastore.message.MessageWork;
import io.metastore.node.Node;
import io.quarkus.grpc.GlobalInterceptor;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Serves gRPC on the client port. Calls never reach Quarkus' own gRPC server. */
@Singleton
final class GrpcEdge {
    @Produces
    @Singleton
    GrpcMethods methods(
            @Any Instance<BindableService> services,
            @GlobalInterceptor Instance<ServerInterceptor> interceptors,
            Node node,
            MessageWork work) {
        return new GrpcMethods(
                node,
                services.stream().toList(),
                CallInterceptors.inOrder(interceptors.stream()),
                work);
    }
}
