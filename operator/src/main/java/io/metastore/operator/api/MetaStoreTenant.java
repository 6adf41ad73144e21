package io.metastore.operator.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;

/** A tenant of a cluster: a whole etcd, with a secret for its clients. */
@Group(MetaStoreCluster.GROUP)
@Version(MetaStoreCluster.VERSION)
@Kind("MetaStoreTenant")
@ShortNames("mst")
@ValidationRule(
        value = "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        message = "the name must contain only lower case letters, digits and dashes")
@ValidationRule(value = "has(self.spec)", message = "spec is required")
@ValidationRule(
        value = "size(self.metadata.name) <= " + MetaStoreCluster.NAME_LENGTH_MAX,
        message = "the maximum length of the name is " + MetaStoreCluster.NAME_LENGTH_MAX)
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".status.cluster")
@AdditionalPrinterColumn(
        name = "Ready",
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
        name = "Spec",
        jsonPath = ".status.conditions[?(@.type==\"Applied\")].reason")
@AdditionalPrinterColumn(name = "Size", jsonPath = ".status.size")
@AdditionalPrinterColumn(name = "Quota", jsonPath = ".status.quota")
@AdditionalPrinterColumn(name = "Secret", jsonPath = ".status.secretName")
@AdditionalPrinterColumn(
        name = "Restorable",
        jsonPath = ".status.backup.restorableUntil",
        priority = 1)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public final class MetaStoreTenant extends CustomResource<TenantSpec, TenantStatus>
        implements Namespaced {
    private static final long serialVersionUID = 1L;

    /** Its name in the cluster. Neither part has a dot, so no other resource has the same. */
    public String nameInCluster() {
        return getMetadata().getNamespace() + "." + getMetadata().getName();
    }

    public String clusterName() {
        return String.valueOf(cluster().name());
    }

    /** The cluster that has its data, or that is to get it first. */
    public String home() {
        return Objects.requireNonNullElse(statusOrNone().cluster(), clusterName());
    }

    public String clusterNamespace() {
        return Objects.requireNonNullElse(cluster().namespace(), getMetadata().getNamespace());
    }

    public TenantStatus statusOrNone() {
        return Objects.requireNonNullElse(getStatus(), TenantStatus.NONE);
    }

    private TenantSpec.Cluster cluster() {
        return Objects.requireNonNull(getSpec().cluster());
    }

    @Override
    @Default(MetaStoreCluster.UNSEEN)
    public TenantStatus getStatus() {
        return super.getStatus();
    }
}
