package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.metastore.api.TenantLimit;
import io.metastore.operator.api.BackupSchedule;
import io.metastore.operator.api.ClusterSpec;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.MetaStoreTenant;
import io.metastore.operator.api.TenantSpec;
import io.metastore.operator.api.TenantStatus;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Describes a tenant as a cluster in the tenant's namespace, so that it gets certificates and
 * backups as a cluster does. The stand-in has nothing of the real cluster but its image, and its
 * root is that of the tenant.
 */
public final class StandIns {
    private StandIns() {}

    /**
     * What is made for the stand-in belongs to the tenant. Its name has a dot, as that of no
     * cluster has.
     *
     * @param image null for the default
     */
    public static MetaStoreCluster of(MetaStoreTenant tenant, @Nullable String image) {
        TenantSpec.Backup backup = tenant.getSpec().backup();
        TenantStatus status = tenant.statusOrNone();
        var standIn = new MetaStoreCluster();
        standIn.setMetadata(
                new ObjectMetaBuilder()
                        .withName(tenant.getMetadata().getName() + ".tenant")
                        .withNamespace(tenant.getMetadata().getNamespace())
                        .withUid(tenant.getMetadata().getUid())
                        .withOwnerReferences(Owner.reference(tenant))
                        .build());
        BackupSchedule schedule =
                backup == null ? null : schedule(backup, tenant.nameInCluster() + "-continuous");
        standIn.setSpec(
                ClusterSpec.ofTenant(
                        image, quota(tenant), backup == null ? null : backup.pod(), schedule));
        standIn.setStatus(
                ClusterStatus.ofBackup(
                        status.snapshotBytes(), status.backup(), status.conditions()));
        return standIn;
    }

    /** The agent requests disk for it, so it must not be one that the cluster has refused. */
    private static String quota(MetaStoreTenant tenant) {
        return Objects.requireNonNullElse(
                tenant.statusOrNone().quota(),
                String.valueOf(TenantLimit.QUOTA_BYTES.defaultValue()));
    }

    /** The directory has the namespace in its name, because tenants may share a bucket. */
    private static BackupSchedule schedule(TenantSpec.Backup backup, String directory) {
        var settings = Objects.requireNonNull(backup.continuous()).withDefaultDirectory(directory);
        return new BackupSchedule(null, backup.claimName(), backup.s3(), null, settings, null);
    }
}
