package io.metastore.tenant;

import com.google.protobuf.ByteString;
import io.metastore.command.TenantAuthority;
import io.metastore.command.TenantHistory;
import io.metastore.command.TenantRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The tenants after one command, without "default". Immutable. */
public final class Register {
    /** So many host names of the past are remembered. */
    static final int FORMER_HOSTS_MAX = 10_000;

    private final Map<Integer, TenantRecord> byNumber;
    private final Map<String, TenantRecord> byName = new TreeMap<>();
    private final Map<String, TenantRecord> byHost = new HashMap<>();
    private final Map<ByteString, List<TenantRecord>> byAuthority = new HashMap<>();
    private final TenantHistory history;
    private final Set<String> formerHosts;
    private final Set<String> movedHosts;

    /** Takes over the map. */
    Register(Map<Integer, TenantRecord> byNumber, TenantHistory history) {
        this.byNumber = byNumber;
        this.history = history;
        this.formerHosts = new HashSet<>(history.getFormerHostsList());
        this.movedHosts = new HashSet<>(history.getMovedHostsList());
        for (TenantRecord tenant : byNumber.values()) {
            byName.put(tenant.getName(), tenant);
            tenant.getHostsList().forEach(host -> byHost.put(host, tenant));
            for (TenantAuthority authority : tenant.getAuthoritiesList()) {
                byAuthority
                        .computeIfAbsent(authority.getKeyDigest(), first -> new ArrayList<>())
                        .add(tenant);
            }
        }
    }

    /** Whether the cluster has ever had a tenant. */
    public boolean isUsed() {
        return history.getLastNumber() > 0;
    }

    /** By name. */
    public Collection<TenantRecord> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    public @Nullable TenantRecord numbered(int number) {
        return byNumber.get(number);
    }

    public @Nullable TenantRecord named(String name) {
        return byName.get(name);
    }

    public @Nullable TenantRecord atHost(String host) {
        return byHost.get(host);
    }

    public boolean hasHosts() {
        return !byHost.isEmpty();
    }

    /** Whether a host name is that of a tenant, or has been. */
    public boolean isTenantHost(String host) {
        return byHost.containsKey(host) || formerHosts.contains(host);
    }

    /** Whether the tenant that had this host name is in another cluster, with nothing left here. */
    public boolean isMovedHost(String host) {
        return movedHosts.contains(host);
    }

    /** The tenants that have the authority with this key. */
    public List<TenantRecord> withAuthority(ByteString keyDigest) {
        return Collections.unmodifiableList(byAuthority.getOrDefault(keyDigest, List.of()));
    }

    public TenantHistory history() {
        return history;
    }

    /**
     * The register after one change.
     *
     * @param tenant null to remove the one with this number
     */
    public Register with(int number, @Nullable TenantRecord tenant) {
        return with(number, tenant, false);
    }

    Register with(int number, @Nullable TenantRecord tenant, boolean moved) {
        Map<Integer, TenantRecord> next = new TreeMap<>(byNumber);
        TenantRecord before = tenant == null ? next.remove(number) : next.put(number, tenant);
        Set<String> former = new LinkedHashSet<>(history.getFormerHostsList());
        if (before != null) {
            former.addAll(before.getHostsList());
        }
        if (tenant != null) {
            tenant.getHostsList().forEach(former::remove);
        }
        var latest = former.stream().skip(Math.max(0, former.size() - FORMER_HOSTS_MAX)).toList();
        List<String> leaving = moved && before != null ? before.getHostsList() : List.of();
        var elsewhere =
                latest.stream().filter(host -> movedHosts.contains(host) || leaving.contains(host));
        return new Register(
                next,
                TenantHistory.newBuilder()
                        .setLastNumber(Math.max(history.getLastNumber(), number))
                        .addAllFormerHosts(latest)
                        .addAllMovedHosts(elsewhere.toList())
                        .build());
    }
}
