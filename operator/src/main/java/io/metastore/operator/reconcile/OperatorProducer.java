package io.metastore.operator.reconcile;

import io.metastore.operator.manifest.Images;
import io.metastore.operator.member.GrpcMemberCalls;
import io.metastore.operator.member.GrpcTenantCalls;
import io.metastore.operator.member.MemberCalls;
import io.metastore.operator.member.TenantCalls;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;

/** Creates the objects that do not depend on Quarkus. */
@ApplicationScoped
public class OperatorProducer {
    @Produces
    @Singleton
    Images images(OperatorConfig config) {
        return new Images(config.imageRepository(), config.imageVersion());
    }

    @Produces
    @Singleton
    MemberCalls memberCalls() {
        return new GrpcMemberCalls();
    }

    @Produces
    @Singleton
    Clock clock() {
        return Clock.systemUTC();
    }

    @Produces
    @Singleton
    TenantCalls tenantCalls() {
        return new GrpcTenantCalls();
    }
}
