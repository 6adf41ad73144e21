package io.metastore.app.tenants;

import io.metastore.api.TenantPhase.Clients;
import io.metastore.command.TenantRecord;
import io.metastore.connection.TenantConnections;
import io.metastore.message.VertxInternals;
import io.metastore.node.Tenant;
import io.metastore.node.Tenants;
import io.netty.handler.codec.http2.Http2Error;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * What the clients of a tenant meet while it moves. No call fails: it is served, it waits, or its
 * client learns that nothing has been done with it. Event loops, and the apply thread.
 */
final class MovingTenants {
    /** How long a request waits for a tenant that is arriving. */
    static final long HOLD_MILLIS_MAX = 10_000;

    private static final String HELD = MovingTenants.class.getName();

    private final Map<Tenant, Set<Runnable>> held = new ConcurrentHashMap<>();

    /**
     * Whether a new connection should try again, because the address is about to lead elsewhere.
     */
    static boolean turnsAway(Tenants.Present present, String host) {
        TenantRecord record = present.register().atHost(host);
        Tenant tenant = record == null ? null : present.numbered(record.getNumber());
        return tenant == null
                ? present.register().isMovedHost(host)
                : tenant.phase().clients() == Clients.TURNED_AWAY;
    }

    /**
     * Takes a request that the tenant does not serve now. Returns false if its client is to be
     * refused with an error.
     *
     * @param again handles it once more
     * @param stays whether the tenant is still in the register
     */
    boolean take(RoutingContext routing, Tenant tenant, Runnable again, BooleanSupplier stays) {
        // It may have been promoted since the router has looked.
        if (tenant.phase().clients() == Clients.TURNED_AWAY || routing.get(HELD) != null) {
            return turnAway(routing.request());
        }
        routing.put(HELD, true).request().pause();
        Context context = routing.vertx().getOrCreateContext();
        Set<Runnable> waiting =
                held.computeIfAbsent(tenant, first -> ConcurrentHashMap.newKeySet());
        var woken = new CompletableFuture<Void>();
        Runnable wake = () -> woken.complete(null);
        Handler<Void> resume =
                now -> {
                    waiting.remove(wake);
                    if (!routing.response().closed()
                            && (stays.getAsBoolean() || !turnAway(routing.request()))) {
                        again.run();
                    }
                };
        var _ = woken.thenRun(() -> context.runOnContext(resume));
        waiting.add(wake);

        routing.vertx().setTimer(HOLD_MILLIS_MAX, timer -> wake.run());
        if (tenant.phase().clients() != Clients.WAIT || !stays.getAsBoolean()) {
            wake.run();
            release(tenant);
        }
        return true;
    }

    /** The next attempt must use a new connection, so the client learns that first. */
    static boolean turnAway(HttpServerRequest request) {
        TenantConnections.sendAway(VertxInternals.channel(request));
        return request.version() == HttpVersion.HTTP_2
                && request.response().reset(Http2Error.REFUSED_STREAM.code());
    }

    /** The tenant has another place, or has been removed. */
    void release(Tenant tenant) {
        Set<Runnable> waiting = held.remove(tenant);
        if (waiting != null) {
            waiting.forEach(Runnable::run);
        }
    }
}
