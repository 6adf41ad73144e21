package io.metastore.cli.tool.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.metastore.api.tenant.TenantSettings;
import io.metastore.tls.AuthorityIndex;
import io.metastore.tls.PemFile;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What only one tenant can have, before and after a step of {@code tenant apply}. A claim is a host
 * name, or the key of an authority whose clients need no host name.
 */
record Claims(TenantSettings before, TenantSettings after) {
    /** A setting that the file lacks stays. */
    static Claims ofChange(TenantSettings present, TenantSettings listed) {
        TenantSettings.Builder after = present.toBuilder().clearLimits();
        after.setByHostOnly(present.getByHostOnly());
        if (listed.hasHosts()) {
            after.clearHosts();
        }
        if (listed.hasAuthorities()) {
            after.clearAuthorities();
        }
        return new Claims(present, after.mergeFrom(listed).build());
    }

    Set<String> taken() {
        return difference(after, before);
    }

    Set<String> released() {
        return difference(before, after);
    }

    /**
     * The new settings without the claims that other tenants still hold. They admit no client that
     * the new settings would refuse.
     *
     * @param unusedHost stands in for the last host name, because other rules apply to a tenant
     *     without one
     */
    TenantSettings interim(Predicate<String> isHeld, String unusedHost) {
        TenantSettings.Builder interim = after.toBuilder();
        List<String> authorities = after.getAuthorities().getValuesList();
        List<String> freeAuthorities =
                authorities.stream().filter(pem -> keys(pem).stream().noneMatch(isHeld)).toList();
        if (after.getHosts().getValuesCount() == 0) {
            interim.getAuthoritiesBuilder().clearValues().addAllValues(freeAuthorities);
            return interim.build();
        }
        List<String> freeHosts =
                after.getHosts().getValuesList().stream().filter(isHeld.negate()).toList();

        interim.getHostsBuilder()
                .clearValues()
                .addAllValues(freeHosts.isEmpty() ? List.of(unusedHost) : freeHosts);
        if (freeAuthorities.size() < authorities.size()) {
            interim.setByHostOnly(true);
        }
        return interim.build();
    }

    /** The settings that give the tenant its former clients back. */
    TenantSettings former() {
        return TenantSettings.newBuilder()
                .setHosts(before.getHosts())
                .setAuthorities(before.getAuthorities())
                .setOpen(before.getOpen())
                .setByHostOnly(before.getByHostOnly())
                .setCopied(true)
                .build();
    }

    private static Set<String> difference(TenantSettings having, TenantSettings lacking) {
        Set<String> claims = of(having);
        claims.removeAll(of(lacking));
        return claims;
    }

    private static Set<String> of(TenantSettings settings) {
        Set<String> claims = new HashSet<>(settings.getHosts().getValuesList());
        if (claims.isEmpty() || !settings.getByHostOnly()) {
            settings.getAuthorities().getValuesList().forEach(pem -> claims.addAll(keys(pem)));
        }
        return claims;
    }

    private static List<String> keys(String pem) {
        return authoritiesIn(pem).stream()
                .map(authority -> HexFormat.of().formatHex(authority.getPublicKey().getEncoded()))
                .toList();
    }

    /** Of a chain, the cluster keeps only the lowest. */
    static List<X509Certificate> authoritiesIn(String pem) {
        var all = PemFile.parse(Path.of("the text"), pem.getBytes(UTF_8)).certificates();
        var index = new AuthorityIndex(all);
        return all.stream()
                .filter(one -> all.stream().noneMatch(lower -> index.above(lower).contains(one)))
                .toList();
    }
}
