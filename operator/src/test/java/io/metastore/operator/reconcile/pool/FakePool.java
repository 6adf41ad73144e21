package io.metastore.operator.reconcile.pool;

import io.grpc.Status;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberCallException;
import io.metastore.operator.member.TenantCalls;
import io.metastore.operator.reconcile.tenant.FakeTenants;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The registers of several clusters, told apart by the host names that the administrator asks for.
 */
final class FakePool implements TenantCalls {
    final Set<String> down = new HashSet<>();

    private final Map<String, FakeTenants> clusters = new HashMap<>();

    FakeTenants cluster(String name) {
        return clusters.computeIfAbsent(name, first -> new FakeTenants());
    }

    private FakeTenants at(MemberAddress address) {
        String name = address.tls().host().replaceFirst("-client.*", "");
        if (down.contains(name)) {
            throw new MemberCallException("call", name, Status.UNAVAILABLE.asRuntimeException());
        }
        return cluster(name);
    }

    @Override
    public Optional<TenantInfo> get(MemberAddress address, String name) {
        return at(address).get(address, name);
    }

    @Override
    public ListTenantsResponse list(MemberAddress address) {
        return at(address).list(address);
    }

    @Override
    public TenantInfo add(MemberAddress address, AddTenantRequest request) {
        return at(address).add(address, request);
    }

    @Override
    public TenantInfo set(
            MemberAddress address, String name, TenantSettings settings, boolean overcommit) {
        return at(address).set(address, name, settings, overcommit);
    }

    @Override
    public void remove(MemberAddress address, TenantInfo tenant) {
        at(address).remove(address, tenant);
    }

    @Override
    public long read(MemberAddress address) {
        return at(address).read(address);
    }
}
