package io.metastore.rest.twins;

import static io.metastore.rest.twins.Twins.CALLER;
import static io.metastore.rest.twins.Twins.bytes;
import static io.metastore.rest.twins.Twins.join;

import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.UnlockRequest;
import io.metastore.node.Node;
import java.util.List;

/** Calls for leases, and for locks, which need one. */
final class LeaseTwins {
    private static final long LEASE = 0xa1;
    private static final String GRANT = "{'id':'a1','ttl':600}";

    private final Twins twins;
    private final Node grpc;

    LeaseTwins(Twins twins) {
        this.twins = twins;
        this.grpc = twins.grpc();
    }

    void compare() throws Exception {
        twins.same("POST", "/api/v1/leases", GRANT, "/data/ttl", this::grant);
        twins.same("POST", "/api/v1/leases", GRANT, "/code", this::grant);
        lease();
        locks();
        for (String found : List.of("/data/revoked", "/code")) {
            twins.same("DELETE", "/api/v1/leases/a1", "", found, this::revoke);
        }
    }

    private void lease() throws Exception {
        var put = PutRequest.newBuilder().setKey(bytes("l/a")).setLease(LEASE).build();
        twins.same(
                "PUT",
                "/kv/l/a?lease=a1",
                "",
                "",
                () -> {
                    join(grpc.tenant().kv().put(put, CALLER));
                    return "";
                });
        var list = LeaseLeasesRequest.getDefaultInstance();
        twins.same(
                "GET",
                "/api/v1/leases",
                "",
                "/data/items/0/id",
                () -> {
                    var leases = join(grpc.tenant().leases().leases(list, CALLER)).getLeasesList();
                    return Long.toHexString(leases.get(0).getID());
                });
        var keys = LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build();
        twins.same(
                "GET",
                "/api/v1/leases/a1?keys=true",
                "",
                "/data/keys/0/key",
                () ->
                        join(grpc.tenant().leases().timeToLive(keys, CALLER))
                                .getKeys(0)
                                .toStringUtf8());
        var renewal = LeaseKeepAliveRequest.newBuilder().setID(LEASE).build();
        twins.same(
                "POST",
                "/api/v1/leases/a1/keepalive",
                "",
                "/data/ttl",
                () -> join(grpc.tenant().leases().keepAlive(renewal, CALLER)).getTTL() + "");
    }

    private void locks() throws Exception {
        var lock = LockRequest.newBuilder().setName(bytes("deploy")).setLease(LEASE).build();
        twins.same(
                "POST",
                "/api/v1/locks",
                "{'name':'deploy','lease':'a1'}",
                "/data/key",
                () -> join(grpc.tenant().locks().lock(lock, CALLER)).getKey().toStringUtf8());
        var unlock = UnlockRequest.newBuilder().setKey(bytes("deploy/a1")).build();
        twins.same(
                "DELETE",
                "/api/v1/locks/deploy/a1",
                "",
                "/code",
                () -> {
                    join(grpc.tenant().locks().unlock(unlock, CALLER));
                    return "OK";
                });
    }

    private String grant() throws Exception {
        var request = LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(600).build();
        return join(grpc.tenant().leases().grant(request, CALLER)).getTTL() + "";
    }

    private String revoke() throws Exception {
        var request = LeaseRevokeRequest.newBuilder().setID(LEASE).build();
        join(grpc.tenant().leases().revoke(request, CALLER));
        return "a1";
    }
}
