package io.metastore.app.tenants;

import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.command.TenantRecord;
import io.metastore.connection.TenantConnections;
import io.metastore.message.VertxInternals;
import io.metastore.node.Tenant;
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
import org.jspecify.annotations.Nullable;

/**
 * What the clients of a tenant meet while it moves. No call fails: it is served, it waits, or its
 * client learns that nothing has been done with it. Event loops, and the apply thread.
 */
final class MovingTenants {
    /** How long a request waits for a tenant that is arriving. */
    static final long HOLD_MILLIS_MAX = 10_000;

    /** The error of HTTP/2 after which a client may send any request again. */
    private static final long REFUSED_STREAM = 7;

    private static final String HELD = MovingTenants.class.getName();

    private final Map<Tenant, Set<Runnable>> held = new ConcurrentHashMap<>();

    static boolean serves(Tenant tenant) {
        TenantPlace place = tenant.record().getPlace();
        return place == TenantPlace.HERE || (place == TenantPlace.ARRIVING && isPrimary(tenant));
    }

    static boolean isPrimary(Tenant tenant) {
        return tenant.callers().gate().standby().getMode() == Mode.PRIMARY;
    }

    /**
     * Whether a new connection should try again, because the address is about to lead elsewhere.
     */
    static boolean turnsAway(@Nullable TenantRecord tenant) {
        return tenant != null
                && tenant.getPlace() != TenantPlace.HERE
                && tenant.getPlace() != TenantPlace.ARRIVING;
    }

    /**
     * Takes a request that the tenant does not serve now. Returns false if its client is to be
     * refused with an error.
     *
     * @param again handles it once more
     * @param stays whether the tenant is still in the register
     */
    boolean take(RoutingContext routing, Tenant tenant, Runnable again, BooleanSupplier stays) {
        if (tenant.record().getPlace() != TenantPlace.ARRIVING || routing.get(HELD) != null) {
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
        var unused = woken.thenRun(() -> context.runOnContext(resume));
        waiting.add(wake);

        routing.vertx().setTimer(HOLD_MILLIS_MAX, timer -> wake.run());
        if (tenant.record().getPlace() != TenantPlace.ARRIVING || !stays.getAsBoolean()) {
            wake.run();
            release(tenant);
        }
        return true;
    }

    /** The next attempt must use a new connection, so the client learns that first. */
    private static boolean turnAway(HttpServerRequest request) {
        TenantConnections.sendAway(VertxInternals.channel(request));
        return request.version() == HttpVersion.HTTP_2 && request.response().reset(REFUSED_STREAM);
    }

    /** The tenant has another place, or has been removed. */
    void release(Tenant tenant) {
        Set<Runnable> waiting = held.remove(tenant);
        if (waiting != null) {
            waiting.forEach(Runnable::run);
        }
    }
}
