package io.metastore.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.operator.api.MetaStoreTenant;
import io.metastore.operator.api.TenantStatus;
import io.metastore.operator.manifest.TlsSecrets;
import io.metastore.operator.member.ClusterTls;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Two tenants in another namespace than their cluster. Their clients know only their secrets. */
final class TwoTenants {
    private static final String CLUSTER = "shared";
    private static final String TEAM = "team";
    private static final String KEY = "/registry/owner";
    private static final String OWN_BACKUP =
            "backup: {claimName: backups, continuous: {unencrypted: true, interval: 1s, verify: {enabled: false}}}";

    private final KubeLab lab;

    TwoTenants(KubeLab lab) {
        this.lab = lab;
    }

    void areAddedWhereTheyAreAllowed() throws Exception {
        lab.kubectl("create", "namespace", TEAM);
        String claim = Files.readString(Path.of("src/test/resources/backups-claim.yaml"));
        lab.admin().resource(claim.replace(KubeLab.NAMESPACE, TEAM)).create();
        lab.create(
                """
                apiVersion: metastore.io/v1alpha1
                kind: MetaStoreCluster
                metadata: {name: shared, namespace: default}
                spec: {replicas: 1, tls: {}, auth: {}, storage: {whenDeleted: Delete}}
                """);
        create("red", "kamaji: true");
        create("blue", OWN_BACKUP);
        await("red", "Ready", "ClusterMissing");
        assertThat(
                        patch(
                                "red",
                                "{quota: much, limits: {retention: week}, cluster: {namespace: other}}"))
                .contains(
                        "quota must be a size",
                        "retention must be a whole number",
                        "cluster.namespace cannot be changed");
        lab.await("one member", () -> lab.isSettled(CLUSTER, 1));
        List<String> pods = KubeLab.uids(lab.members(CLUSTER));

        lab.patch(CLUSTER, "{\"tenants\":{\"namespaces\":[\"team\"]}}");

        await("red", "Ready", "SecretWorks");
        await("blue", "Ready", "SecretWorks");
        lab.await("no step", () -> lab.isSettled(CLUSTER, 1));
        assertThat(KubeLab.uids(lab.members(CLUSTER))).isEqualTo(pods);
        assertThat(lab.kubectl("get", "datastore", "team.red", "-o", "yaml"))
                .contains("shared-client.default.svc:2379", "name: red.tenant-ca");
    }

    void seeOnlyTheirOwnKeys() {
        assertThat(write(secret("red"), KEY, "red")).isEqualTo(Status.Code.OK);
        assertThat(write(secret("blue"), "/other", "blue")).isEqualTo(Status.Code.OK);

        assertThat(keys("red")).containsExactly(KEY + "=red");
        assertThat(keys("blue")).containsExactly("/other=blue");
    }

    void areChangedAndBackedUp() throws Exception {
        patch("red", "{quota: 1Ti}");
        await("red", "Applied", "QuotaDoesNotFit");
        assertThat(reason("red", "Ready")).isEqualTo("SecretWorks");
        patch("red", "{quota: 12Mi, limits: {retention: 5m}}");
        await("red", "Applied", "Applied");
        assertThat(lab.kubectl("get", "mst", "-n", TEAM, "red"))
                .contains("True", "1Mi", "12Mi", "red.tenant.root");

        await("blue", "BackupCurrent", "Current");
        assertThat(status("blue").backup().location())
                .isEqualTo("pvc://backups/team.blue-continuous");
    }

    void areNotServedEmptyBesideTheirBackup() throws Exception {
        patch("blue", "{whenDeleted: Delete}");
        delete("blue");

        create("blue", OWN_BACKUP);

        await("blue", "Ready", "AwaitingData");
        assertThat(write(secret("blue"), KEY, "new")).isNotEqualTo(Status.Code.OK);
    }

    void keepTheirDataUnlessToldOtherwise() throws Exception {
        Secret old = secret("red");
        delete("red");
        assertThat(write(old, KEY, "late")).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(lab.kubectl("get", "datastores", "-o", "name")).isEmpty();

        create("red", "whenDeleted: Delete");
        await("red", "Ready", "SecretWorks");
        assertThat(keys("red")).containsExactly(KEY + "=red");
        assertThat(write(old, KEY, "late")).isEqualTo(Status.Code.UNAVAILABLE);

        delete("red");
        create("red", "whenDeleted: Retain");
        await("red", "Ready", "SecretWorks");
        assertThat(keys("red")).isEmpty();

        lab.kubectl("delete", "msc", CLUSTER);
        await("red", "Ready", "ClusterMissing");
        assertThat(lab.kubectl("delete", "mst", "-n", TEAM, "--all", "--timeout=3m"))
                .doesNotContain("error");
    }

    private void delete(String name) throws Exception {
        assertThat(
                        lab.kubectl(
                                "delete",
                                "mst",
                                "-n",
                                TEAM,
                                name,
                                "--cascade=foreground",
                                "--timeout=3m"))
                .doesNotContain("error");
    }

    private Status.Code write(Secret secret, String key, String value) {
        var request =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value));
        try {
            var _ = call(secret, kv -> kv.put(request.build()));
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    /** All that a tenant can see, as key=value. */
    private List<String> keys(String name) {
        ByteString all = ByteString.copyFrom(new byte[1]);
        var request = RangeRequest.newBuilder().setKey(all).setRangeEnd(all).build();
        return call(secret(name), kv -> kv.range(request)).getKvsList().stream()
                .map(pair -> pair.getKey().toStringUtf8() + "=" + pair.getValue().toStringUtf8())
                .toList();
    }

    private <T> T call(Secret secret, Function<KVGrpc.KVBlockingStub, T> call) {
        ManagedChannel channel = channel(secret);
        try {
            return call.apply(
                    KVGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES));
        } finally {
            channel.shutdownNow();
        }
    }

    private void create(String name, String fields) {
        String yaml =
                """
                apiVersion: metastore.io/v1alpha1
                kind: MetaStoreTenant
                metadata: {name: %s, namespace: team}
                spec: {cluster: {name: shared, namespace: default}, quota: 8Mi, %s}
                """;
        lab.admin().resource(yaml.formatted(name, fields)).create();
    }

    private String patch(String name, String spec) throws Exception {
        return lab.kubectl("patch", "mst", "-n", TEAM, name, "--type=merge", "-p", "spec: " + spec);
    }

    private void await(String name, String type, String reason) throws InterruptedException {
        lab.await(
                "%s of %s is %s".formatted(type, name, reason),
                () -> reason(name, type).equals(reason));
    }

    private String reason(String name, String type) {
        return Objects.requireNonNullElse(status(name).conditions(), List.<Condition>of()).stream()
                .filter(condition -> condition.getType().equals(type))
                .map(Condition::getReason)
                .findFirst()
                .orElse("");
    }

    private TenantStatus status(String name) {
        return lab.admin()
                .resources(MetaStoreTenant.class)
                .inNamespace(TEAM)
                .withName(name)
                .get()
                .statusOrNone();
    }

    private Secret secret(String name) {
        return lab.admin().secrets().inNamespace(TEAM).withName(status(name).secretName()).get();
    }

    /** The address of the member stands in for that of the service, whose name it must have. */
    private ManagedChannel channel(Secret secret) {
        ClusterTls tls =
                ClusterTls.of(
                        TlsSecrets.text(secret, "ca.crt"),
                        TlsSecrets.text(secret, "tls.crt"),
                        TlsSecrets.text(secret, "tls.key"),
                        URI.create(TlsSecrets.text(secret, "endpoints")).getAuthority());
        return NettyChannelBuilder.forTarget("dns:///" + lab.addressOf(CLUSTER + "-0"))
                .sslContext(tls.context())
                .overrideAuthority(tls.host())
                .build();
    }
}
