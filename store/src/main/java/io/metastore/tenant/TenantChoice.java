package io.metastore.tenant;

import com.google.protobuf.ByteString;
import io.metastore.command.TenantRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the tenant of a client by the host names that it has asked for, and by its certificate.
 *
 * @param authorities the keys of the tenants' authorities that are nearest to its certificate
 * @param ofCluster whether the settings of the member admit it, which they never do with such a
 *     certificate
 */
public record TenantChoice(Set<ByteString> authorities, boolean ofCluster) {
    /** In place of the number of a tenant. */
    public static final int NONE = -1;

    /**
     * Returns the number of the tenant, 0 for "default", or {@link #NONE}.
     *
     * @param names from the handshake of TLS and from the request, in small letters
     */
    public int among(Register register, List<String> names) {
        Set<Integer> named = new HashSet<>();
        for (String name : names) {
            if (register.isTenantHost(name)) {
                named.add(byHost(register, name));
            }
        }
        if (named.isEmpty()) {
            return byCertificate(register);
        }
        return named.size() == 1 ? named.iterator().next() : NONE;
    }

    private int byHost(Register register, String name) {
        TenantRecord tenant = register.atHost(name);
        if (tenant == null) {
            return NONE;
        }
        boolean admitted = tenant.getAuthoritiesCount() == 0 || isTrustedBy(tenant);
        return admitted ? tenant.getNumber() : NONE;
    }

    /** Whether an authority of the tenant has issued the client's certificate. */
    public boolean isTrustedBy(TenantRecord tenant) {
        return tenant.getAuthoritiesList().stream()
                .anyMatch(own -> authorities.contains(own.getKeyDigest()));
    }

    /** Whether clients that use none of its host names may reach it. */
    public static boolean isChosenByAuthority(TenantRecord tenant) {
        return !tenant.getByHostOnly() || tenant.getHostsCount() == 0;
    }

    /**
     * Of several tenants with the same authority, those with host names are only reached by them.
     */
    private int byCertificate(Register register) {
        if (ofCluster) {
            return 0;
        }
        List<TenantRecord> all =
                authorities.stream()
                        .flatMap(key -> register.withAuthority(key).stream())
                        .filter(TenantChoice::isChosenByAuthority)
                        .distinct()
                        .toList();
        List<TenantRecord> left =
                all.size() == 1
                        ? all
                        : all.stream().filter(tenant -> tenant.getHostsCount() == 0).toList();
        return left.size() == 1 ? left.get(0).getNumber() : NONE;
    }
}
