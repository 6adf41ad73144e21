package io.metastore.grpc;

import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.metastore.grpc.interceptor.CallInterceptors;
import io.metastore.message.MessageWork;
import io.metastore.node.Node;
import io.metastore.node.tenancy.TenantService;
import io.quarkus.grpc.GlobalInterceptor;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;

/** Serves gRPC on the client port. Calls never reach Quarkus' own gRPC server. */
@Singleton
final class GrpcEdge {
    @Produces
    @Singleton
    GrpcServices services(
            @Any Instance<BindableService> beans, Calls calls, Node node, TenantService tenants) {
        var tables = new ServiceTables(calls, node.tenant());
        List<BindableService> all = new ArrayList<>(tables.all(node));
        all.add(tables.tenants(tenants));
        beans.forEach(all::add);
        return new GrpcServices(List.copyOf(all));
    }

    @Produces
    @Singleton
    GrpcMethods methods(
            GrpcServices services,
            @GlobalInterceptor Instance<ServerInterceptor> interceptors,
            Node node,
            MessageWork work) {
        return new GrpcMethods(
                node, services.all(), CallInterceptors.inOrder(interceptors.stream()), work);
    }
}
