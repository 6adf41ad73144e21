package io.metastore.cli.tool.tenant;

import io.metastore.api.TenantFacts;
import io.metastore.api.TenantLimit;
import io.metastore.api.TenantPhase;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantLoad;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.tool.JsonText;
import io.metastore.cli.tool.TextTable;
import io.metastore.pool.Survey;
import io.metastore.result.TenantJson;
import io.metastore.text.ByteSize;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The tenants of all clusters of a pool. */
final class PoolListing {
    /**
     * @param problems clusters that are missing, and names that several clusters have
     */
    record PoolJson(List<ClusterJson> clusters, List<String> problems) {}

    /**
     * @param missing the members whose load is missing
     */
    record ClusterJson(
            String name,
            long quotaBytes,
            long promisedBytes,
            List<TenantJson> items,
            List<String> missing) {}

    private PoolListing() {}

    /** Returns the exit code, which tells whether the list is whole and sound. */
    static int print(Invocation call, Survey survey, Comparator<TenantInfo> order) {
        List<String> problems = new ArrayList<>(survey.silences());
        survey.claims().values().stream()
                .flatMap(claims -> Stream.of(Survey.conflict(claims), survey.remainder(claims)))
                .filter(text -> !text.isEmpty())
                .forEach(problems::add);
        survey.listings()
                .forEach(
                        (cluster, listing) -> TenantCommands.warn(call, listing, " of " + cluster));
        boolean asJson = call.output().isJson();
        call.terminal().print(asJson ? json(survey, order, problems) : tables(survey, order));
        problems.forEach(call.terminal()::error);
        return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILURE;
    }

    private static String json(Survey survey, Comparator<TenantInfo> order, List<String> problems) {
        List<ClusterJson> clusters = new ArrayList<>();
        for (var cluster : survey.listings().entrySet()) {
            ListTenantsResponse listing = cluster.getValue();
            List<TenantJson> tenants =
                    listing.getTenantsList().stream().sorted(order).map(TenantJson::of).toList();
            clusters.add(
                    new ClusterJson(
                            cluster.getKey(),
                            listing.getQuotaBytes(),
                            TenantFacts.promisedBytes(listing),
                            tenants,
                            listing.getMissingList()));
        }
        return JsonText.line(new PoolJson(clusters, problems));
    }

    private static String tables(Survey survey, Comparator<TenantInfo> order) {
        var clusters =
                new TextTable(
                        "cluster",
                        "tenants",
                        "size",
                        "their quotas",
                        "quota",
                        "writes/s",
                        "reads/s",
                        "watchers");
        survey.listings().forEach((name, listing) -> addRow(listing, clusters, name));
        survey.failures()
                .keySet()
                .forEach(name -> clusters.row(name, "no response", "", "", "", "", "", ""));
        Comparator<Survey.Claim> byTenant = Comparator.comparing(Survey.Claim::tenant, order);
        List<Survey.Claim> claims =
                survey.claims().values().stream().flatMap(List::stream).sorted(byTenant).toList();
        var tenants = claims.stream().map(Survey.Claim::tenant).toList();
        var homes = claims.stream().map(Survey.Claim::cluster).toList();
        return (claims.isEmpty() ? "" : TenantText.table(tenants, homes)) + clusters;
    }

    private static void addRow(ListTenantsResponse listing, TextTable clusters, String name) {
        List<TenantInfo> all = listing.getTenantsList();
        List<TenantLoad> loads = all.stream().map(TenantInfo::getLoad).toList();
        clusters.row(
                name,
                all.stream().filter(tenant -> TenantPhase.of(tenant).holdsQuota()).count(),
                ByteSize.text(all.stream().mapToLong(TenantInfo::getSizeBytes).sum()),
                TenantText.limit(TenantLimit.QUOTA_BYTES, TenantFacts.promisedBytes(listing)),
                TenantText.limit(TenantLimit.QUOTA_BYTES, listing.getQuotaBytes()),
                TenantText.rate(loads.stream().mapToDouble(TenantLoad::getWritesPerSecond).sum()),
                TenantText.rate(loads.stream().mapToDouble(TenantLoad::getReadsPerSecond).sum()),
                loads.stream().mapToLong(TenantLoad::getWatchers).sum());
    }
}
