package io.metastore.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.metastore.api.TenantFacts;
import io.metastore.api.TenantLimit;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.api.tenant.TenantLoad;
import io.metastore.api.tenant.TenantResponse;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.input.Ids;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A tenant, as the HTTP interface and the commands show it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TenantJson(
        String name,
        String clusterId,
        List<String> hosts,
        List<String> authorities,
        List<String> authorityNames,
        boolean open,
        boolean byHostOnly,
        Limits limits,
        long sizeBytes,
        long expandedBytes,
        long keys,
        long revision,
        long leases,
        boolean authEnabled,
        String mode,
        boolean awaitsData,
        List<String> alarms,
        String place,
        long generation,
        @Nullable String otherCluster,
        double lagSeconds,
        @Nullable Load load) {

    /** In a request, those that are missing keep their values. */
    public record Limits(
            @Nullable Long quotaBytes,
            @Nullable Long retentionSeconds,
            @Nullable Long writesPerSecond,
            @Nullable Long writeBytesPerSecond,
            @Nullable Long readsPerSecond,
            @Nullable Long readBytesPerSecond,
            @Nullable Long scanPercent,
            @Nullable Long watchers,
            @Nullable Long connections,
            @Nullable Long leases,
            @Nullable Long keysPerWrite) {
        static Limits of(TenantLimits limits) {
            return new Limits(
                    limits.getQuotaBytes(),
                    limits.getRetentionSeconds(),
                    limits.getWritesPerSecond(),
                    limits.getWriteBytesPerSecond(),
                    limits.getReadsPerSecond(),
                    limits.getReadBytesPerSecond(),
                    limits.getScanPercent(),
                    limits.getWatchers(),
                    limits.getConnections(),
                    limits.getLeases(),
                    limits.getKeysPerWrite());
        }

        public TenantLimits message() {
            List<@Nullable Long> values =
                    Arrays.asList(
                            quotaBytes,
                            retentionSeconds,
                            writesPerSecond,
                            writeBytesPerSecond,
                            readsPerSecond,
                            readBytesPerSecond,
                            scanPercent,
                            watchers,
                            connections,
                            leases,
                            keysPerWrite);
            TenantLimits.Builder limits = TenantLimits.newBuilder();
            Iterator<@Nullable Long> given = values.iterator();
            for (TenantLimit limit : TenantLimit.values()) {
                Long value = given.next();
                if (value != null) {
                    limit.set(limits, value);
                }
            }
            return limits.build();
        }
    }

    /** Of all members that have responded, in the last ten seconds. */
    public record Load(
            double writesPerSecond,
            double readsPerSecond,
            double delaysPerSecond,
            double refusalsPerSecond,
            long watchers,
            long connections,
            int latencyMillis,
            int waitMillis,
            boolean backedUp) {
        static Load of(TenantLoad load) {
            return new Load(
                    rounded(load.getWritesPerSecond()),
                    rounded(load.getReadsPerSecond()),
                    rounded(load.getDelaysPerSecond()),
                    rounded(load.getRefusalsPerSecond()),
                    load.getWatchers(),
                    load.getConnections(),
                    load.getLatencyMillis(),
                    load.getWaitMillis(),
                    load.getBackedUp());
        }

        private static double rounded(double rate) {
            return Math.round(rate * 10) / 10.0;
        }
    }

    /** A tenant, and what its administrator should know. */
    public record TenantResult(TenantJson tenant, List<String> warnings) {
        public static TenantResult of(TenantResponse response) {
            return new TenantResult(
                    TenantJson.of(response.getTenant()), response.getWarningsList());
        }
    }

    /**
     * All tenants.
     *
     * @param missing the members whose load is missing
     */
    public record TenantList(List<TenantJson> items, List<String> missing, List<String> warnings) {
        public static TenantList of(ListTenantsResponse response) {
            List<TenantJson> tenants =
                    response.getTenantsList().stream().map(TenantJson::of).toList();
            return new TenantList(tenants, response.getMissingList(), response.getWarningsList());
        }
    }

    public static TenantJson of(TenantInfo tenant) {
        TenantSettings settings = tenant.getSettings();
        return new TenantJson(
                tenant.getName(),
                Ids.text(tenant.getClusterId()),
                settings.getHosts().getValuesList(),
                settings.getAuthorities().getValuesList(),
                tenant.getAuthorityNamesList(),
                settings.getOpen(),
                settings.getByHostOnly(),
                Limits.of(settings.getLimits()),
                tenant.getSizeBytes(),
                TenantFacts.expandedBytes(tenant),
                tenant.getKeys(),
                tenant.getRevision(),
                tenant.getLeases(),
                tenant.getAuthEnabled(),
                tenant.getMode(),
                tenant.getAwaitsData(),
                tenant.getAlarmsList(),
                tenant.getPlace().name().toLowerCase(Locale.ROOT),
                tenant.getGeneration(),
                tenant.getOtherCluster().isEmpty() ? null : tenant.getOtherCluster(),
                tenant.getLagMillis() / 1e3,
                tenant.hasLoad() ? Load.of(tenant.getLoad()) : null);
    }
}
