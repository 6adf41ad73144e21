package io.metastore.rest.lease;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.metastore.input.Ids;
import io.metastore.input.JsonInput;
import io.metastore.node.access.Caller;
import io.metastore.node.lease.LeasePageRequest;
import io.metastore.node.lease.LeasePages;
import io.metastore.node.lease.LeaseService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Parameters;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.JsonContent;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The paths below {@code /api/v1/leases}. Event loop. */
public final class LeaseEndpoints {
    private static final int OK = 200;
    private static final int CREATED = 201;

    private final LeaseService leases;
    private final RepeatableGrants grants;
    private final LeasePages pages;

    public LeaseEndpoints(LeaseService leases, LeasePages pages) {
        this.leases = leases;
        this.grants = new RepeatableGrants(leases);
        this.pages = pages;
    }

    /** Leases with the time that they have left, by pages. */
    public CompletionStage<Reply> list(Call call) {
        Parameters parameters = call.parameters();
        String from = parameters.text("continue");
        boolean keys = parameters.flag("keys");
        var request =
                new LeasePageRequest(
                        from == null ? 0 : Ids.parse("continue", from), parameters.limit(), keys);
        return pages.read(request, call.caller()).thenApply(page -> LeaseJson.page(page, keys));
    }

    /** A request with an Idempotency-Key can be sent again; one with an id fails then. */
    public CompletionStage<Reply> grant(Call call) {
        String name = call.idempotencyKey();
        return call.json()
                .thenApply(LeaseEndpoints::grantRequest)
                .thenCompose(request -> grant(request, name, call.caller()))
                .thenApply(LeaseEndpoints::granted);
    }

    private CompletionStage<RepeatableGrants.Grant> grant(
            LeaseGrantRequest request, @Nullable String name, Caller caller) {
        return name == null || request.getID() != 0
                ? grants.grant(request, caller)
                : grants.grantOnce(
                        RepeatableGrants.named(name, caller.principal().user(), request), caller);
    }

    private static Reply granted(RepeatableGrants.Grant lease) {
        return new JsonReply(
                CREATED,
                lease.revision(),
                0,
                times(lease.id(), lease.ttlSeconds()),
                lease.repeated() ? Map.of("Idempotency-Replayed", "true") : Map.of());
    }

    private static LeaseGrantRequest grantRequest(JsonInput input) {
        String id = input.text("id");
        long ttlSeconds = input.number("ttl", 0);
        input.end();
        if (ttlSeconds == 0) {
            throw input.invalid("ttl", "must be the time to live in seconds");
        }
        return LeaseGrantRequest.newBuilder()
                .setID(id == null ? 0 : Ids.parse("id", id))
                .setTTL(ttlSeconds)
                .build();
    }

    private static JsonContent times(long id, long ttlSeconds) {
        return JsonContent.object(
                json -> {
                    json.writeStringField("id", Ids.text(id));
                    json.writeNumberField("ttl", ttlSeconds);
                });
    }

    public CompletionStage<Reply> get(Call call) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder()
                        .setID(id(call))
                        .setKeys(call.parameters().flag("keys"))
                        .build();
        return leases.timeToLive(request, call.caller())
                .thenApply(lease -> details(lease, request.getKeys()));
    }

    private static Reply details(LeaseTimeToLiveResponse lease, boolean keys) {
        if (lease.getTTL() < 0) {
            throw EtcdError.LEASE_NOT_FOUND.exception();
        }
        return LeaseJson.details(lease, keys);
    }

    public CompletionStage<Reply> keepAlive(Call call) {
        var request = LeaseKeepAliveRequest.newBuilder().setID(id(call)).build();
        return leases.keepAlive(request, call.caller())
                .thenApply(
                        lease -> {
                            if (lease.getTTL() <= 0) {
                                throw EtcdError.LEASE_NOT_FOUND.exception();
                            }
                            return JsonReply.of(
                                    OK,
                                    lease.getHeader().getRevision(),
                                    times(lease.getID(), lease.getTTL()));
                        });
    }

    /** Deletes the keys of the lease, too. */
    public CompletionStage<Reply> revoke(Call call) {
        long id = id(call);
        JsonContent body =
                JsonContent.object(json -> json.writeStringField("revoked", Ids.text(id)));
        return leases.revoke(LeaseRevokeRequest.newBuilder().setID(id).build(), call.caller())
                .thenApply(revoked -> JsonReply.of(OK, revoked.getHeader().getRevision(), body));
    }

    private static long id(Call call) {
        return Ids.parse("id", call.variable());
    }
}
