package io.metastore.operator.reconcile;

import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.MetaStoreTenant;
import io.metastore.operator.api.TenantStatus;
import io.metastore.operator.manifest.Names;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reconciles a tenant, and ends its access before the resource goes. */
@ControllerConfiguration(name = TenantReconciler.NAME, finalizerName = "metastore.io/tenant")
@GradualRetry(
        maxAttempts = Retries.UNBOUNDED,
        initialInterval = Retries.FIRST_MILLIS,
        maxInterval = Retries.MAX_MILLIS)
public final class TenantReconciler
        implements Reconciler<MetaStoreTenant>, Cleaner<MetaStoreTenant> {
    static final String NAME = "metastoretenant";

    private static final Duration AFTER_CHANGE = Duration.ofMillis(200);
    private static final Duration WHILE_WAITING = Duration.ofSeconds(10);

    /** Long, because a cluster can have a thousand tenants, and each look takes two handshakes. */
    private static final Duration WHILE_SETTLED = Duration.ofMinutes(1);

    private final TenantKeeper keeper;
    private final CertificateKeeper certificates;
    private final TenantExtras extras;
    private final Events events;
    private final Clock clock;

    TenantReconciler(
            TenantKeeper keeper,
            CertificateKeeper certificates,
            TenantExtras extras,
            Events events,
            Clock clock) {
        this.keeper = keeper;
        this.certificates = certificates;
        this.extras = extras;
        this.events = events;
        this.clock = clock;
    }

    @Override
    public List<EventSource<?, MetaStoreTenant>> prepareEventSources(
            EventSourceContext<MetaStoreTenant> context) {
        var clusters =
                InformerEventSourceConfiguration.from(MetaStoreCluster.class, MetaStoreTenant.class)
                        .withNamespacesInheritedFromController()
                        .withOnUpdateFilter(
                                (now, before) -> !forTenants(now).equals(forTenants(before)))
                        .withSecondaryToPrimaryMapper(
                                cluster -> tenantsOf(Names.of(cluster), context));
        return List.of(new InformerEventSource<>(clusters.build(), context));
    }

    private static Set<ResourceID> tenantsOf(
            Names cluster, EventSourceContext<MetaStoreTenant> context) {
        return context.getPrimaryCache()
                .list(
                        tenant ->
                                tenant.clusterName().equals(cluster.cluster())
                                        && tenant.clusterNamespace().equals(cluster.namespace()))
                .map(ResourceID::fromResource)
                .collect(Collectors.toSet());
    }

    /** What matters to the tenants of a cluster. The rest of its status changes all the time. */
    private static List<Object> forTenants(MetaStoreCluster cluster) {
        Optional<ClusterStatus> status = Optional.ofNullable(cluster.getStatus());
        return List.of(
                cluster.getMetadata().getGeneration(),
                status.map(ClusterStatus::level),
                status.map(ClusterStatus::readyReplicas),
                status.map(ClusterStatus::takesWrites));
    }

    @Override
    public UpdateControl<MetaStoreTenant> reconcile(
            MetaStoreTenant tenant, Context<MetaStoreTenant> context) {
        TenantStatus before = tenant.statusOrNone();
        TenantStatus status =
                new TenantPass(tenant, keeper, certificates, extras)
                        .run(clock, finding -> tell(tenant, finding));
        boolean settled =
                Objects.requireNonNull(status.conditions()).stream()
                        .allMatch(condition -> condition.getStatus().equals("True"));
        Duration pause = settled ? WHILE_SETTLED : WHILE_WAITING;
        UpdateControl<MetaStoreTenant> control =
                status.equals(before)
                        ? UpdateControl.noUpdate()
                        : UpdateControl.patchStatus(
                                StatusPatch.of(new MetaStoreTenant(), tenant, status));
        // The next steps wait until these two are in the status.
        boolean same =
                Objects.equals(status.name(), before.name())
                        && Objects.equals(status.quota(), before.quota());
        return control.rescheduleAfter(same ? pause : AFTER_CHANGE);
    }

    private void tell(MetaStoreTenant tenant, Finding finding) {
        if (finding.isNewWarning(tenant.statusOrNone().conditions())) {
            events.tell(tenant, finding.reason(), finding.message(), true);
        }
    }

    @Override
    public DeleteControl cleanup(MetaStoreTenant tenant, Context<MetaStoreTenant> context) {
        Optional<TenantObstacle> obstacle =
                TenantObstacle.in(() -> keeper.latest(tenant).ifPresent(this::end));
        if (obstacle.isEmpty()) {
            return DeleteControl.defaultDelete();
        }
        events.tell(tenant, "DeletionWaits", String.valueOf(obstacle.get().getMessage()), true);
        return DeleteControl.noFinalizerRemoval().rescheduleAfter(WHILE_SETTLED);
    }

    private void end(MetaStoreTenant tenant) {
        if (tenant.statusOrNone().name() != null) {
            keeper.cluster(tenant).ifPresent(cluster -> keeper.end(cluster, tenant));
        }
        extras.deleteDataStore(tenant);
    }
}
