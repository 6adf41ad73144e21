package io.metastore.operator.reconcile;

import io.netty.handler.ssl.util.BouncyCastleUtil;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;

/**
 * Loads Bouncy Castle before the operator starts. Netty would do so during the first connection to
 * the API server, which then times out if there is little CPU.
 */
@Singleton
final class TlsWarmUp {
    void load(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent start) {
        var _ = BouncyCastleUtil.isBcProvAvailable();
    }
}
