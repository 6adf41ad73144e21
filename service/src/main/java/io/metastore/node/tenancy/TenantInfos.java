package io.metastore.node.tenancy;

import io.metastore.api.admin.StandbyState;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantLoad;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.command.TenantAuthority;
import io.metastore.command.TenantRecord;
import io.metastore.feed.Obstacles;
import io.metastore.node.Tenant;
import io.metastore.node.TenantState;
import io.metastore.standby.StandbyStore;
import io.metastore.tenant.TenantAuthorities;
import io.metastore.tls.PemFile;
import java.security.cert.X509Certificate;
import java.util.Locale;

/** Describes tenants to the administrator. */
public final class TenantInfos {

    private TenantInfos() {}

    /**
     * Describes one tenant, without its load.
     *
     * @param brief whether to leave out the certificates
     */
    public static TenantInfo.Builder of(Tenant tenant, boolean brief) {
        TenantRecord record = tenant.record();
        StandbyState standby = tenant.callers().gate().standby();
        var alarms = tenant.alarms().raised().stream().map(alarm -> alarm.getAlarm().name());
        TenantInfo.Builder info =
                TenantInfo.newBuilder()
                        .setName(record.getName())
                        .setClusterId(tenant.clusterId())
                        .setPlace(record.getPlace())
                        .setGeneration(record.getGeneration())
                        .setOtherCluster(record.getOtherCluster())
                        .setSizeBytes(tenant.sizeBytes())
                        .setDeltaSavedBytes(tenant.deltaSavedBytes())
                        .setKeys(tenant.keyCount())
                        .setRevision(tenant.revision())
                        .setLeases(tenant.leaseCount())
                        .setLagMillis(TenantState.lagMillis(tenant))
                        .setAuthEnabled(tenant.hasAuthentication())
                        .setEnded(Obstacles.hasEnded(standby))
                        .setAwaitsData(StandbyStore.awaitsData(tenant.callers().gate().standby()))
                        .setMode(standby.getMode().name().toLowerCase(Locale.ROOT))
                        .addAllAlarms(alarms.distinct().toList());
        TenantSettings.Builder settings =
                info.getSettingsBuilder().setOpen(record.getOpen()).setLimits(record.getLimits());
        settings.getHostsBuilder().addAllValues(record.getHostsList());
        if (record.getByHostOnly()) {
            settings.setByHostOnly(true);
        }
        if (brief) {
            info.setChangedIndex(tenant.changedIndex())
                    .setEpoch(tenant.callers().gate().standby().getEpoch());
        } else {
            settings.getAuthoritiesBuilder();
            for (TenantAuthority authority : record.getAuthoritiesList()) {
                X509Certificate certificate = TenantAuthorities.certificate(authority);
                settings.getAuthoritiesBuilder().addValues(PemFile.text(certificate));
                String subject = certificate.getSubjectX500Principal().getName();
                info.addAuthorityNames(
                        "%s, until %s".formatted(subject, certificate.getNotAfter().toInstant()));
            }
        }
        return info;
    }

    static TenantLoad sum(TenantLoad one, TenantLoad other) {
        return TenantLoad.newBuilder()
                .setWritesPerSecond(one.getWritesPerSecond() + other.getWritesPerSecond())
                .setReadsPerSecond(one.getReadsPerSecond() + other.getReadsPerSecond())
                .setDelaysPerSecond(one.getDelaysPerSecond() + other.getDelaysPerSecond())
                .setRefusalsPerSecond(one.getRefusalsPerSecond() + other.getRefusalsPerSecond())
                .setWatchers(one.getWatchers() + other.getWatchers())
                .setConnections(one.getConnections() + other.getConnections())
                .setRequests(one.getRequests() + other.getRequests())
                .setArrivals(one.getArrivals() + other.getArrivals())
                .setLatencyMillis(Math.max(one.getLatencyMillis(), other.getLatencyMillis()))
                .setWaitMillis(Math.max(one.getWaitMillis(), other.getWaitMillis()))
                .setBackedUp(one.getBackedUp() || other.getBackedUp())
                .build();
    }
}
