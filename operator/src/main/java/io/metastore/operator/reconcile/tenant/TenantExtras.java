package io.metastore.operator.reconcile.tenant;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.MetaStoreTenant;
import io.metastore.operator.manifest.BackupAgents;
import io.metastore.operator.manifest.DataStore;
import io.metastore.operator.manifest.Images;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.manifest.TenantAddress;
import io.metastore.operator.reconcile.backup.AgentObserver;
import io.metastore.operator.reconcile.backup.BackupState;
import io.metastore.operator.reconcile.backup.BackupVerifier;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.Optional;

/** What a tenant can have besides its secret: a continuous backup, and a DataStore for Kamaji. */
@ApplicationScoped
public class TenantExtras {
    private final KubernetesClient client;
    private final Images images;
    private final AgentObserver agents;
    private final BackupVerifier verifier;

    public TenantExtras(KubernetesClient client, Images images, Clock clock) {
        this.client = client;
        this.images = images;
        this.agents = new AgentObserver(client, clock);
        this.verifier = new BackupVerifier(client, images, clock);
    }

    /** The agent runs in the tenant's namespace, with the tenant's own secret. */
    void startAgent(MetaStoreCluster standIn, TenantAddress address) {
        if (standIn.getSpec().backup() != null) {
            apply(BackupAgents.deployment(standIn, images, address.url()));
        }
    }

    /** Also verifies the backup, or removes its agent. Neither needs the cluster. */
    BackupState backup(MetaStoreCluster standIn) {
        if (standIn.getSpec().backup() == null && standIn.getStatus().backup() != null) {
            Names own = Names.of(standIn);
            client.apps()
                    .deployments()
                    .inNamespace(own.namespace())
                    .withName(own.backupAgent())
                    .delete();
        }
        Optional<BackupState.Continuous> continuous = agents.observe(standIn);
        return new BackupState(
                Optional.empty(),
                continuous,
                verifier.keep(standIn, continuous.map(BackupState.Continuous::status)));
    }

    void keep(DataStore wanted) {
        String name = wanted.getMetadata().getName();
        DataStore present = client.resources(DataStore.class).withName(name).get();
        if (present != null
                && !Names.MANAGER.equals(
                        present.getMetadata().getLabels().get(Names.MANAGED_BY_LABEL))) {
            throw new TenantObstacle(
                    "Failed",
                    "the DataStore %s does not belong to this tenant; delete it".formatted(name));
        }
        try {
            apply(wanted);
        } catch (KubernetesClientException e) {
            throw e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                    ? new TenantObstacle("KamajiMissing", "spec.kamaji needs Kamaji; install it")
                    : e;
        }
    }

    void deleteDataStore(MetaStoreTenant tenant) {
        if (tenant.statusOrNone().dataStore() != null) {
            client.resources(DataStore.class).withName(tenant.nameInCluster()).delete();
        }
    }

    private <T extends HasMetadata> void apply(T manifest) {
        client.resource(manifest).fieldManager(Names.MANAGER).forceConflicts().serverSideApply();
    }
}
