package io.metastore.grpc;

import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.metastore.grpc.interceptor.CallInterceptors;
import io.metastore.grpc.transport.GrpcRoute;
import io.metastore.message.MessageWork;
import io.metastore.node.NodeSettings;
import io.quarkus.grpc.GlobalInterceptor;
import io.quarkus.grpc.reflection.service.ReflectionServiceV1;
import io.quarkus.grpc.reflection.service.ReflectionServiceV1alpha;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;

/** Serves gRPC on the client port. Calls never reach Quarkus' own gRPC server. */
@Singleton
final class GrpcEdge {
    /** Allowance for the size of a message beyond the maximum request size. */
    private static final int MESSAGE_OVERHEAD_BYTES = 512 * 1024;

    @Produces
    @Singleton
    GrpcRoute route(
            @Any Instance<BindableService> services,
            @GlobalInterceptor Instance<ServerInterceptor> interceptors,
            NodeSettings settings,
            MessageWork work) {
        List<BindableService> served = new ArrayList<>(services.stream().toList());
        var definitions = served.stream().map(BindableService::bindService).toList();
        served.add(new ReflectionServiceV1(definitions));
        served.add(new ReflectionServiceV1alpha(definitions));
        return new GrpcRoute(
                served,
                CallInterceptors.inOrder(interceptors.stream()),
                settings.proposals().requestBytesMax() + MESSAGE_OVERHEAD_BYTES,
                work);
    }
}
