package io.metastore.app;

import static io.metastore.settings.HttpFlags.HOST_WHITELIST;

import io.metastore.app.config.NodeConfig;
import io.metastore.app.tenants.TenantEdge;
import io.metastore.app.tenants.TenantRouter;
import io.metastore.connection.ClientConnections;
import io.metastore.grpc.GrpcMethods;
import io.metastore.grpc.interceptor.CallRules;
import io.metastore.grpc.interceptor.CertificateUsers;
import io.metastore.http.gateway.GatewayHandler;
import io.metastore.jdk.Background;
import io.metastore.log.LogLine;
import io.metastore.node.Node;
import io.metastore.node.tenancy.TenantExpiries;
import io.metastore.node.tenancy.TenantService;
import io.metastore.node.tenancy.TenantTrust;
import io.metastore.rest.RestRoutes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;

/** Makes what serves the tenants besides "default". */
@Singleton
final class TenantProducer {
    @Produces
    @Singleton
    TenantTrust trust(Node node, NodeConfig config, MemberCertificates certificates) {
        List<String> allowed = config.values().get(HOST_WHITELIST);
        var trust = new TenantTrust(node, certificates.clients(), certificates.peers(), allowed);
        certificates.clients().ifPresent(own -> own.admit(trust::clients));
        Runnable warnAll = () -> trust.chains().forEach(warning -> warn(node, warning));
        node.ready()
                .thenRunAsync(
                        Background.logged(warnAll),
                        node.parts().environment().executors().workers());
        new TenantExpiries(trust, node.parts().environment()).start();
        return trust;
    }

    private static void warn(Node node, String warning) {
        node.parts().environment().events().happened(LogLine.warn(warning));
    }

    @Produces
    @Singleton
    TenantService service(Node node, TenantTrust trust) {
        return new TenantService(node, trust);
    }

    @Produces
    @Singleton
    TenantEdge.Cluster cluster(
            GrpcMethods grpc,
            CallRules rules,
            CertificateUsers users,
            RestRoutes rest,
            GatewayHandler gateway,
            ClientConnections clients) {
        return new TenantEdge.Cluster(grpc, rules, users, rest, gateway, clients);
    }

    @Produces
    @Singleton
    TenantRouter router(Node node, TenantTrust trust, TenantEdge.Cluster cluster) {
        var router = new TenantRouter(node, trust, cluster);
        node.tenants().onChange(router);
        return router;
    }
}
