package io.metastore.pool;

import static io.metastore.api.TenantPhase.ARRIVING;
import static io.metastore.api.TenantPhase.COPYING;
import static io.metastore.api.TenantPhase.GONE;
import static io.metastore.api.TenantPhase.LEAVING;
import static io.metastore.api.TenantPhase.SENDING;
import static io.metastore.api.TenantPhase.YIELDED;

import io.metastore.api.TenantFacts;
import io.metastore.api.TenantNames;
import io.metastore.api.TenantPhase;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.text.ExplainedFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the clusters of a pool have said about their tenants.
 *
 * @param listings of those that have responded, by name
 * @param failures why each of the others has not
 */
public record Survey(Map<String, ListTenantsResponse> listings, Map<String, String> failures) {
    /** What one cluster has of a tenant. */
    public record Claim(String cluster, TenantInfo tenant) {
        public TenantPhase phase() {
            return TenantPhase.of(tenant);
        }

        public boolean is(TenantPhase... phases) {
            return phase().is(phases);
        }

        public boolean isPrimary() {
            return TenantFacts.isPrimary(tenant);
        }

        public boolean hasTheData() {
            return TenantFacts.hasTheData(tenant);
        }

        public List<String> hosts() {
            return tenant.getSettings().getHosts().getValuesList();
        }

        /** Whether it comes from a move that began at this original, and was not undone there. */
        public boolean succeeds(TenantInfo original) {
            return !is(GONE)
                    && tenant.getClusterId() == original.getClusterId()
                    && tenant.getGeneration() > original.getGeneration();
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

    /** The one that the address belongs to; empty if a cluster that does not respond may be it. */
    public Optional<Claim> addressee(String name) {
        List<Claim> claims = claims(name);
        return claims.stream()
                .filter(
                        claim ->
                                claim.hasTheData()
                                        || (claim.is(ARRIVING) && !isStray(claim, claims)))
                .findFirst()
                .filter(
                        claim ->
                                claim.is(SENDING)
                                        || !failures.containsKey(claim.tenant().getOtherCluster()));
    }

    /** Whether it is a copy that no move needs any more. */
    private static boolean isStray(Claim copy, List<Claim> claims) {
        return copy.is(COPYING, ARRIVING)
                && claims.stream()
                        .noneMatch(other -> other.hasTheData() && copy.succeeds(other.tenant()));
    }

    /** Whether the source of a move has lost the tenant, so that only copies are left. */
    public boolean isOrphaned(String name) {
        List<Claim> claims = claims(name);
        return claims.stream().anyMatch(claim -> claim.is(COPYING, ARRIVING))
                && claims.stream()
                        .noneMatch(
                                claim ->
                                        claim.hasTheData()
                                                || failures.containsKey(
                                                        claim.tenant().getOtherCluster()));
    }

    /** The cluster that a tenant is moving to; empty if there is none. */
    public String target(Claim owner) {
        return claims(owner.tenant().getName()).stream()
                .filter(claim -> claim.succeeds(owner.tenant()))
                .map(Claim::cluster)
                .findFirst()
                .orElse(isForgotten(owner) ? "" : owner.tenant().getOtherCluster());
    }

    /** Whether it is being copied to a cluster that is not in the pool. */
    public boolean isForgotten(Claim source) {
        String to = source.tenant().getOtherCluster();
        return source.is(SENDING) && !listings.containsKey(to) && !failures.containsKey(to);
    }

    /** The source of a move whose target has taken over, until that is finished; otherwise null. */
    public @Nullable Claim left(String name) {
        Claim owner = owner(name);
        return claims(name).stream()
                .filter(claim -> claim.hasTheData() && !claim.equals(owner))
                .findFirst()
                .orElse(null);
    }

    /** A source that a snapshot has brought back is a primary, but serves nobody. */
    private static boolean isOutranked(Claim source, List<Claim> claims) {
        return source.is(LEAVING, YIELDED)
                && claims.stream()
                        .anyMatch(
                                other ->
                                        other.hasTheData()
                                                && other.cluster()
                                                        .equals(source.tenant().getOtherCluster())
                                                && other.tenant().getGeneration()
                                                        > source.tenant().getGeneration());
    }

    /** Those that take the tenant for theirs. */
    public static List<Claim> owners(List<Claim> claims) {
        return claims.stream()
                .filter(claim -> claim.hasTheData() && !isOutranked(claim, claims))
                .toList();
    }

    /** Why several clusters take the tenant for theirs; empty if they do not. */
    public static String conflict(List<Claim> claims) {
        List<Claim> owners = owners(claims);
        boolean sound =
                owners.stream().map(claim -> claim.tenant().getClusterId()).distinct().count() < 2
                        && owners.stream().filter(Claim::isPrimary).count() < 2;
        return sound
                ? ""
                : "the tenant %s is in the clusters %s, each with data of its own. %s one with metastore tenant remove --cluster"
                        .formatted(
                                owners.get(0).tenant().getName(),
                                owners.stream()
                                        .map(Claim::cluster)
                                        .collect(Collectors.joining(" and ")),
                                owners.stream().allMatch(claim -> claim.phase().isRemovable())
                                        ? "Remove"
                                        : "End its move with metastore tenant move --abort, and then remove");
    }

    /**
     * Names what a move has left undone, although no command is at it; empty if there is nothing.
     */
    public String remainder(List<Claim> claims) {
        for (Claim claim : claims) {
            String name = claim.tenant().getName();
            if (isOrphaned(name) && claim.is(COPYING, ARRIVING)) {
                String promotion =
                        claim.is(ARRIVING)
                                ? "If the source is lost, run metastore standby promote --tenant %s there, and then tenant move --to %s. "
                                        .formatted(name, claim.cluster())
                                : "";
                return "only a copy of %1$s is left, in the cluster %2$s. %3$sTo delete it, run metastore tenant move %1$s --abort --target-gone"
                        .formatted(name, claim.cluster(), promotion);
            } else if (claim.is(ARRIVING) && !isStray(claim, claims)) {
                return "the clients of %1$s wait for its move. Unless that still runs, repeat metastore tenant move %1$s --to %2$s"
                        .formatted(name, claim.cluster());
            } else if (isStray(claim, claims)
                    && !failures.containsKey(claim.tenant().getOtherCluster())) {
                return "the cluster %1$s has a copy of %2$s from a move that was undone. Remove it with metastore tenant move %2$s --abort"
                        .formatted(claim.cluster(), name);
            } else if (claim.is(LEAVING, YIELDED)) {
                return "the move of %1$s is not finished. Unless it still runs, repeat metastore tenant move %1$s --to %2$s"
                        .formatted(name, claim.tenant().getOtherCluster());
            }
        }
        return "";
    }

    /** The cluster that has the data of a tenant. */
    public Claim owner(String name) {
        List<Claim> claims = claims(name);
        if (!conflict(claims).isEmpty()) {
            throw new ExplainedFailure(conflict(claims));
        }
        return claims.stream()
                .filter(Claim::hasTheData)
                .min(Comparator.comparing(claim -> !claim.isPrimary()))
                .orElseThrow(() -> missing(name));
    }

    /** The one to remove first. If only remainders of moves are left, it is one of those. */
    public Claim removable(String name) {
        List<Claim> claims = claims(name);
        if (claims.stream().anyMatch(claim -> !claim.phase().isRemovable())) {
            throw new ExplainedFailure(
                    conflict(claims).isEmpty() ? TenantNames.moving(name) : conflict(claims));
        }
        boolean onlyRemainders = failures.isEmpty() && claims.stream().noneMatch(Claim::hasTheData);
        return onlyRemainders && !claims.isEmpty() ? claims.get(0) : owner(name);
    }

    private ExplainedFailure missing(String name) {
        if (isOrphaned(name)) {
            return new ExplainedFailure(remainder(claims(name)));
        }
        return new ExplainedFailure(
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

    /** Of some clusters, the one with most free quota; of equal ones, the first. */
    public String emptiest(Predicate<String> wanted) {
        return listings.entrySet().stream()
                .filter(cluster -> wanted.test(cluster.getKey()))
                .min(
                        Comparator.comparingLong(
                                cluster ->
                                        TenantFacts.promisedBytes(cluster.getValue())
                                                - cluster.getValue().getQuotaBytes()))
                .orElseThrow(
                        () ->
                                new ExplainedFailure(
                                        failures.isEmpty()
                                                ? "all clusters of the pool have the mark drain"
                                                : String.join("; ", silences())))
                .getKey();
    }
}
