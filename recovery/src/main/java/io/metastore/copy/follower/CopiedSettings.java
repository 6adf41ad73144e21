package io.metastore.copy.follower;

import io.grpc.Status;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.api.tenant.TenantsGrpc;
import io.metastore.api.tenant.Texts;
import io.metastore.copy.ClusterClient;
import io.metastore.text.ExplainedFailure;

/** Changes the settings of a tenant that is a standby. */
final class CopiedSettings {
    private CopiedSettings() {}

    /** Gives it those of its primary. */
    static void copy(ClusterClient target, TenantInfo primary, TenantInfo standby) {
        TenantSettings settings = primary.getSettings();
        try {
            set(
                    target,
                    primary.getName(),
                    settings.toBuilder().setByHostOnly(settings.getByHostOnly()));
        } catch (ExplainedFailure refused) {
            // Two tenants that have swapped their host names would wait for each other.
            if (Status.fromThrowable(refused).getCode() == Status.Code.ALREADY_EXISTS
                    && !settings.getHosts()
                            .getValuesList()
                            .containsAll(standby.getSettings().getHosts().getValuesList())) {
                close(target, primary.getName());
            }
            throw refused;
        }
    }

    /** Takes its host names and authorities away, so that only the administrator reaches it. */
    static void close(ClusterClient target, String name) {
        Texts none = Texts.getDefaultInstance();
        set(target, name, TenantSettings.newBuilder().setHosts(none).setAuthorities(none));
    }

    private static void set(ClusterClient target, String name, TenantSettings.Builder settings) {
        var request =
                SetTenantRequest.newBuilder()
                        .setName(name)
                        .setSettings(settings.setCopied(true))
                        .setOvercommit(true);
        var _ = target.call(TenantsGrpc.getSetTenantMethod(), request.build());
    }
}
