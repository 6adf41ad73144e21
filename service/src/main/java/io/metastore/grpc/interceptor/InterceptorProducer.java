package io.metastore.grpc.interceptor;

import io.metastore.node.access.Callers;
import io.metastore.node.replication.Leadership;
import io.quarkus.grpc.GlobalInterceptor;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** The interceptors for all gRPC calls. */
@Singleton
final class InterceptorProducer {
    @Produces
    @Singleton
    @GlobalInterceptor
    CredentialsInterceptor credentials(Callers callers, CertificateUsers users) {
        return new CredentialsInterceptor(callers::wantOrigins, users);
    }

    @Produces
    @Singleton
    @GlobalInterceptor
    UnimplementedInterceptor unimplemented() {
        return new UnimplementedInterceptor();
    }

    @Produces
    @Singleton
    @GlobalInterceptor
    ClientApiVersionInterceptor clientApiVersion() {
        return new ClientApiVersionInterceptor();
    }

    @Produces
    @Singleton
    @GlobalInterceptor
    EndlessCalls endlessCalls() {
        return new EndlessCalls();
    }

    @Produces
    @Singleton
    @GlobalInterceptor
    RequireLeaderInterceptor requireLeader(Leadership leadership) {
        return new RequireLeaderInterceptor(leadership);
    }
}
