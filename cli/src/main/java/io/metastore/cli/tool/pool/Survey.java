package io.metastore.cli.tool.pool;

import io.metastore.api.TenantFacts;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.cli.tool.ToolFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the clusters of a pool have said about their tenants.
 *
 * @param listings of those that have responded, by name
 * @param failures why each of the others has not
 */
public record Survey(Map<String, ListTenantsResponse> listings, Map<String, String> failures) {
    /** What one cluster has of a tenant. */
    public record Claim(String cluster, TenantInfo tenant) {
        public boolean is(TenantPlace... places) {
            return List.of(places).contains(tenant.getPlace());
        }

        public boolean isPrimary() {
            return TenantFacts.isPrimary(tenant);
        }

        public boolean hasTheData() {
            return TenantFacts.hasTheData(tenant);
        }
    }

    /** By the name of the tenant, the highest generation first. */
    public Map<String, List<Claim>> claims() {
        return listings.entrySet().stream()
                .flatMap(
                        cluster ->
                                cluster.getValue().getTenantsList().stream()
                                        .map(tenant -> new Claim(cluster.getKey(), tenant)))
                .sorted(Comparator.comparingLong(claim -> -claim.tenant().getGeneration()))
                .collect(
                        Collectors.groupingBy(
                                claim -> claim.tenant().getName(),
                                TreeMap::new,
                                Collectors.toList()));
    }

    public List<Claim> claims(String name) {
        return claims().getOrDefault(name, List.of());
    }

    /** The one that the address belongs to. */
    public static Optional<Claim> addressee(List<Claim> claims) {
        return claims.stream()
                .filter(claim -> !claim.is(TenantPlace.COPYING, TenantPlace.GONE))
                .findFirst();
    }

    /** Why several clusters take the tenant for theirs; empty if they do not. */
    public static String conflict(List<Claim> claims) {
        List<Claim> owners = claims.stream().filter(Claim::hasTheData).toList();
        boolean sound =
                owners.stream().map(claim -> claim.tenant().getClusterId()).distinct().count() < 2
                        && owners.stream().filter(Claim::isPrimary).count() < 2;
        return sound
                ? ""
                : "the tenant %s is in the clusters %s, each with data of its own. Remove one with metastore tenant remove --cluster"
                        .formatted(
                                owners.get(0).tenant().getName(),
                                owners.stream()
                                        .map(Claim::cluster)
                                        .collect(Collectors.joining(" and ")));
    }

    /** Names a copy that no move needs any more; empty if there is none. */
    public static String remainder(List<Claim> claims) {
        for (Claim claim : claims.stream().skip(1).toList()) {
            if (claim.is(TenantPlace.COPYING, TenantPlace.ARRIVING)
                    && !claim.isPrimary()
                    && claims.get(0).is(TenantPlace.HERE)) {
                String name = claim.tenant().getName();
                return "the cluster %s has a copy of %s from a move that was undone. Remove it with metastore tenant move %s --abort"
                        .formatted(claim.cluster(), name, name);
            }
        }
        return "";
    }

    /** The cluster that has the data of a tenant. */
    public Claim owner(String name) {
        List<Claim> claims = claims(name);
        if (!conflict(claims).isEmpty()) {
            throw new ToolFailure(conflict(claims));
        }
        return claims.stream()
                .filter(Claim::hasTheData)
                .min(Comparator.comparing(claim -> !claim.isPrimary()))
                .orElseThrow(() -> missing(name));
    }

    private ToolFailure missing(String name) {
        return new ToolFailure(
                failures.isEmpty()
                        ? "no cluster of the pool has the tenant %s; see metastore tenant list --pool"
                                .formatted(name)
                        : "none of the clusters that respond has the tenant %s, and %s"
                                .formatted(name, String.join("; ", silences())));
    }

    /** A sentence for each cluster that has not responded. */
    public List<String> silences() {
        return failures.entrySet().stream()
                .map(
                        failure ->
                                "the cluster %s does not respond: %s"
                                        .formatted(failure.getKey(), failure.getValue()))
                .toList();
    }

    /** The cluster with most free quota; of equal ones, the first. */
    public String emptiest() {
        return listings.entrySet().stream()
                .min(
                        Comparator.comparingLong(
                                cluster ->
                                        TenantFacts.promisedBytes(cluster.getValue())
                                                - cluster.getValue().getQuotaBytes()))
                .orElseThrow(() -> new ToolFailure(String.join("; ", silences())))
                .getKey();
    }
}
