package io.metastore.operator.reconcile.pool;

import static io.metastore.api.tenant.TenantPlace.ARRIVING;
import static io.metastore.api.tenant.TenantPlace.COPYING;
import static io.metastore.api.tenant.TenantPlace.GONE;
import static io.metastore.api.tenant.TenantPlace.HERE;
import static io.metastore.api.tenant.TenantPlace.LEAVING;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.MetaStorePool;
import io.metastore.operator.api.MetaStoreTenant;
import io.metastore.operator.api.PoolSpec;
import io.metastore.operator.api.PoolStatus;
import io.metastore.operator.api.TenantSpec;
import io.metastore.operator.certificate.Issued;
import io.metastore.operator.manifest.MoveJobs;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.manifest.TenantAddress;
import io.metastore.operator.manifest.TlsSecrets;
import io.metastore.operator.reconcile.Conditions;
import io.metastore.operator.reconcile.Events;
import io.metastore.operator.reconcile.MemberConnections;
import io.metastore.operator.reconcile.cluster.CertificateKeeper;
import io.metastore.operator.reconcile.cluster.ReconcilerFixture;
import io.metastore.operator.reconcile.tenant.TenantKeeper;
import io.metastore.operator.reconcile.tenant.TenantPlaces;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A pool with the clusters a, b and c, and a tenant that begins in a. Each reconciliation has a new
 * operator, which remembers nothing. The tests take the steps of the job.
 */
@Tag("slow")
final class PoolTest extends ReconcilerFixture {
    private static final String NAME = "shop.acme";

    private final FakePool clusters = new FakePool();
    private final MetaStorePool pool =
            Serialization.unmarshal(
                    "metadata: {name: main, namespace: team, uid: p, generation: 1}",
                    MetaStorePool.class);
    private final MetaStoreTenant tenant =
            Serialization.unmarshal(
                    "metadata: {name: acme, namespace: shop, uid: t, generation: 1}",
                    MetaStoreTenant.class);
    private TenantInfo original;

    @BeforeEach
    void runPool() {
        create(
                "{apiVersion: v1, kind: Pod, metadata: {name: any}, status: {podIP: 10.0.0.1, conditions: [{type: Ready, status: 'True'}]}}");
        list("a", "b", "c");
        for (String name : List.of("a", "b", "c")) {
            MetaStoreCluster created = resource(name);
            created.getMetadata().setGeneration(1L);
            new CertificateKeeper(client, clock).keep(created);
        }
        ask("a");
        original = register("a").get(NAME);
    }

    @Test
    void all_clusters_have_one_authority_and_a_name_for_the_service_of_the_tenant() {
        String host = service().getMetadata().getName() + ".team.svc";

        assertThat(text("shop", "acme.tenant.root", "endpoints"))
                .isEqualTo("https://" + host + ":2379");
        assertThat(original.getSettings().getHosts().getValuesList()).containsExactly(host);
        assertThat(List.of("a-tls", "b-tls"))
                .allSatisfy(
                        secret -> {
                            assertThat(text("shop", "acme.tenant.root", "ca.crt"))
                                    .endsWith(text("team", secret, "ca.crt"));
                            assertThat(new Issued(text("team", secret, "tls.crt"), "").hosts())
                                    .contains("*.team.svc");
                        });
        list("a", "b", "c");
        assertThat(pool.getStatus().clusters())
                .startsWith(
                        new PoolStatus.Cluster("a", 1, "768Mi"),
                        new PoolStatus.Cluster("b", 0, "1Gi"));
    }

    @Test
    void a_pool_is_not_ready_while_a_cluster_refuses_writes() {
        MetaStoreCluster full = resource("b");
        full.setStatus(
                Serialization.unmarshal(
                        "conditions: [{type: Available, status: 'False', reason: DisksFull}]",
                        ClusterStatus.class));
        client.resource(full).serverSideApply();

        list("a", "b", "c");

        assertThat(pool.getStatus().conditions().get(0).getReason())
                .isEqualTo("ClusterRefusesWrites");
    }

    @Test
    void the_service_follows_the_steps_of_a_move() {
        ask("b");
        assertThat(state()).isEqualTo("Moving, service a, job MOVE");
        place("b", COPYING, 1, "standby");
        assertThat(next()).isEqualTo("Moving, service a, job MOVE");
        place("b", ARRIVING, 1, "standby");
        assertThat(next()).isEqualTo("Moving, service b, job MOVE");
        place("a", LEAVING, 0, "standby");
        assertThat(next()).isEqualTo("Moving, service b, job MOVE");
        assertThat(condition("Ready").getStatus()).isEqualTo("True");

        place("b", HERE, 1, "primary");
        place("a", GONE, 0, "standby");
        endJob("Complete");

        assertThat(next()).isEqualTo("Applied, service b, job none");
        assertThat(tenant.getStatus().cluster()).isEqualTo("b");
        assertThat(events("shop")).containsExactlyInAnyOrder("Moving", "Moved");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "b | HERE primary    | COPYING standby  | Undoing, service a, job ABORT",
                "b | HERE primary    | ARRIVING standby | Undoing, service a, job ABORT",
                "b | HERE primary    | down             | TargetUnavailable, service a, job none",
                "b | LEAVING standby | ARRIVING standby | Moving, service b, job MOVE",
                "a | LEAVING standby | ARRIVING standby | Undoing, service a, job ABORT",
                "b | LEAVING primary | down             | Undoing, service a, job ABORT",
                "b | LEAVING standby | down             | MoveBlocked, service a, job MOVE",
                "b | LEAVING standby | none             | Undoing, service a, job ABORT_WITHOUT_TARGET",
                "a | LEAVING standby | ARRIVING primary | Moving, service b, job MOVE",
                "c | LEAVING standby | HERE primary     | Moving, service b, job MOVE",
                "b | none            | down             | TargetUnavailable, service a, job MOVE",
                "b | down            | ARRIVING standby | ClusterUnavailable, service a, job MOVE",
                "b | down            | HERE primary     | SourceUnavailable, service b, job MOVE"
            })
    void after_a_job_has_died_the_clusters_decide_how_to_go_on(
            String wanted, String source, String target, String expected) {
        ask("b");
        arrange("a", source, 0);
        arrange("b", target, 1);
        endJob("Failed");
        clock.now = clock.now.plusSeconds(10);

        ask(wanted);

        assertThat(state()).isEqualTo(expected);
    }

    @Test
    void a_failed_move_says_why_and_is_repeated_after_a_minute() {
        ask("b");
        endJob("Failed");

        assertThat(next()).startsWith("MoveFailed, service a");
        assertThat(condition("Applied").getMessage()).contains("no room");
        assertThat(condition("Ready").getStatus()).isEqualTo("True");
        clock.now = clock.now.plusSeconds(61);
        assertThat(next()).isEqualTo("Moving, service a, job MOVE");
    }

    @Test
    void an_event_keeps_the_error_of_a_move_whose_target_has_gone_down() {
        ask("b");
        clusters.down.add("b");
        endJob("Failed");

        assertThat(next()).isEqualTo("TargetUnavailable, service a, job none");
        assertThat(events("shop")).contains("MoveFailed");
    }

    @Test
    void a_tenant_is_not_ready_while_the_target_hangs_in_the_handover() {
        ask("b");
        place("b", ARRIVING, 1, "standby");
        place("a", LEAVING, 0, "standby");
        next();
        clusters.down.add("b");

        assertThat(next()).isEqualTo("MoveBlocked, service b, job MOVE");
        assertThat(condition("Ready").getStatus()).isEqualTo("False");
    }

    @Test
    void another_target_stops_the_copy_and_removes_it_first() {
        ask("b");
        place("b", COPYING, 1, "standby");

        ask("c");
        assertThat(state()).isEqualTo("Undoing, service a, job ABORT");
        register("b").clear();
        endJob("Complete");
        next();

        assertThat(job().getSpec().getTemplate().getSpec().getContainers().get(0).getArgs())
                .contains("--to=c");
    }

    @Test
    void a_handover_is_finished_before_the_tenant_moves_back() {
        ask("b");
        place("b", ARRIVING, 1, "standby");

        ask("a");
        assertThat(state()).isEqualTo("Moving, service b, job MOVE");
        place("b", HERE, 1, "primary");
        place("a", GONE, 0, "standby");
        endJob("Complete");

        assertThat(next()).isEqualTo("Moving, service b, job MOVE");
        assertThat(tenant.getStatus().movingTo()).isEqualTo("a");
    }

    @Test
    void the_source_takes_writes_again_only_when_the_lost_target_is_given_up() {
        ask("b");
        place("a", LEAVING, 0, "standby");
        endJob("Failed");
        client.resource(resource("b")).delete();
        next();
        assertThat(condition("Ready").getReason()).isEqualTo("MoveBlocked");

        list("a", "c");

        assertThat(next()).isEqualTo("Undoing, service a, job ABORT_WITHOUT_TARGET");
    }

    @Test
    void a_target_that_cannot_take_the_tenant_leaves_it_ready() {
        clusters.down.add("b");
        place("c", HERE, 0, "primary");

        for (var target :
                Map.of("demo", "NotInPool", "b", "TargetUnavailable", "c", "NameTaken")
                        .entrySet()) {
            ask(target.getKey());
            assertThat(state()).isEqualTo(target.getValue() + ", service a, job none");
            assertThat(condition("Ready").getStatus()).isEqualTo("True");
        }
    }

    @Test
    void a_deletion_waits_for_the_end_of_a_move() {
        ask("b");
        place("b", ARRIVING, 1, "standby");
        tenant.getMetadata().setDeletionTimestamp(clock.now.toString());
        assertThat(isDeleted()).isFalse();

        place("b", HERE, 1, "primary");
        place("a", GONE, 0, "standby");
        endJob("Complete");

        assertThat(isDeleted()).isTrue();
        assertThat(register("b").get(NAME).getSettings().getAuthorities().getValuesList())
                .map(pem -> new Issued(pem, "").parse().getSubjectX500Principal().getName())
                .containsExactly("CN=retained for namespace unknown");
        assertThat(service()).isNull();
    }

    @Test
    void a_new_resource_brings_its_data_from_another_cluster() {
        tenant.setStatus(null);

        ask("b");

        assertThat(state()).isEqualTo("Moving, service a, job MOVE");
        assertThat(register("b")).isEmpty();
    }

    @Test
    void a_new_resource_joins_a_move_that_is_under_way() {
        clusters.down.add("a");
        register("b")
                .put(NAME, original.toBuilder().setPlace(ARRIVING).setOtherCluster("a").build());
        tenant.setStatus(null);

        ask("b");

        assertThat(state()).isEqualTo("Moving, service b, job MOVE");
        assertThat(tenant.getStatus().cluster()).isEqualTo("a");
    }

    @Test
    void a_new_resource_replaces_a_remainder_only_if_no_cluster_can_have_the_data() {
        place("a", GONE, 0, "standby");
        clusters.down.add("b");
        tenant.setStatus(null);

        ask("a");
        assertThat(register("a").get(NAME).getPlace()).isEqualTo(GONE);
        clusters.down.clear();
        ask("a");
        assertThat(register("a").get(NAME).getPlace()).isEqualTo(HERE);
    }

    @Test
    void only_a_cluster_that_says_that_it_has_no_tenants_is_deleted() {
        clusters.down.add("b");

        list("c");
        assertThat(
                        Conditions.find(pool.getStatus().conditions(), "Applied")
                                .orElseThrow()
                                .getMessage())
                .contains(NAME);
        pool.getMetadata().setDeletionTimestamp(clock.now.toString());
        assertThat(poolReconciler().cleanup(pool, context()).isRemoveFinalizer()).isFalse();
        assertThat(Stream.of("a", "b", "c").filter(name -> resource(name) != null))
                .containsExactly("a", "b");

        clusters.down.clear();
        place("a", GONE, 0, "standby");
        assertThat(poolReconciler().cleanup(pool, context()).isRemoveFinalizer()).isTrue();
        assertThat(resource("a")).isNull();
    }

    @Test
    void a_pool_leaves_other_clusters_alone() {
        list("a", "demo");

        assertThat(events("team")).contains("NameTaken");
        assertThat(resource("demo").getSpec().pool()).isNull();
    }

    private void list(String... names) {
        String listed =
                Stream.of(names).map("{name: %s}"::formatted).collect(Collectors.joining(", "));
        pool.setSpec(
                Serialization.unmarshal(
                        "---\n{clusters: [%s], template: {tenants: {namespaces: [shop]}}}"
                                .formatted(listed),
                        PoolSpec.class));
        client.resource(pool).serverSideApply();
        poolReconciler()
                .reconcile(pool, context())
                .getResource()
                .map(MetaStorePool::getStatus)
                .ifPresent(pool::setStatus);
    }

    private PoolReconciler poolReconciler() {
        return new PoolReconciler(
                client,
                keeper(),
                new TenantPlaces(client, keeper()),
                new Events(client, metrics, clock),
                clock);
    }

    private TenantKeeper keeper() {
        return new TenantKeeper(client, new MemberConnections(client), clusters, clock);
    }

    private void ask(String name) {
        TenantSpec spec =
                Serialization.unmarshal(
                        "cluster: {name: %s, namespace: team}".formatted(name), TenantSpec.class);
        if (!spec.equals(tenant.getSpec())) {
            tenant.getMetadata().setGeneration(tenant.getMetadata().getGeneration() + 1);
        }
        tenant.setSpec(spec);
        next();
    }

    /** Reconciles until nothing changes. */
    private String next() {
        for (int round = 0; round < 3; round++) {
            tenantReconciler(keeper())
                    .reconcile(tenant, context())
                    .getResource()
                    .map(MetaStoreTenant::getStatus)
                    .ifPresent(tenant::setStatus);
        }
        return state();
    }

    private String state() {
        Job job = job();
        return "%s, service %s, job %s"
                .formatted(
                        condition("Applied").getReason(),
                        service().getSpec().getSelector().get(Names.INSTANCE_LABEL),
                        job == null
                                ? "none"
                                : job.getMetadata()
                                        .getAnnotations()
                                        .get(MoveJobs.ACTION_ANNOTATION));
    }

    private boolean isDeleted() {
        return tenantReconciler(keeper())
                .cleanup(client.resource(tenant).serverSideApply(), context())
                .isRemoveFinalizer();
    }

    private void arrange(String name, String state, long generation) {
        String[] words = state.split(" ", -1);
        if (state.equals("down")) {
            clusters.down.add(name);
        } else if (state.equals("none")) {
            register(name).clear();
        } else {
            place(name, TenantPlace.valueOf(words[0]), generation, words[1]);
        }
    }

    private void place(String name, TenantPlace place, long generation, String mode) {
        register(name)
                .put(
                        NAME,
                        original.toBuilder()
                                .setPlace(place)
                                .setGeneration(generation)
                                .setMode(mode)
                                .build());
    }

    private Map<String, TenantInfo> register(String name) {
        return clusters.cluster(name).register;
    }

    private void endJob(String type) {
        Job job = job();
        job.setStatus(
                Serialization.unmarshal(
                        "conditions: [{type: %s, status: 'True', message: no room, lastTransitionTime: '%s'}]"
                                .formatted(type, clock.now),
                        JobStatus.class));
        client.resource(job).serverSideApply();
    }

    private Job job() {
        return client.batch().v1().jobs().inNamespace("team").withName(MoveJobs.name(tenant)).get();
    }

    private Service service() {
        return client.services()
                .inNamespace("team")
                .withName(TenantAddress.inPool(tenant).service())
                .get();
    }

    private MetaStoreCluster resource(String name) {
        return client.resources(MetaStoreCluster.class).inNamespace("team").withName(name).get();
    }

    private Condition condition(String type) {
        return Conditions.find(tenant.getStatus().conditions(), type).orElseThrow();
    }

    private List<String> events(String namespace) {
        return client.v1().events().inNamespace(namespace).list().getItems().stream()
                .map(Event::getReason)
                .toList();
    }

    private String text(String namespace, String name, String entry) {
        Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
        return TlsSecrets.text(secret, entry);
    }
}
