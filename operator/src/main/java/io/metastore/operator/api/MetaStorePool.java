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
import java.util.List;
import java.util.Objects;

/** Clusters with one CA, between which tenants can move. */
@Group(MetaStoreCluster.GROUP)
@Version(MetaStoreCluster.VERSION)
@Kind("MetaStorePool")
@ShortNames("msp")
@ValidationRule(
        value = "self.metadata.name.matches('" + TenantsSpec.NAME + "')",
        message = "the name must contain only lower case letters, digits and dashes")
@ValidationRule(value = "has(self.spec)", message = "spec is required")
@ValidationRule(
        value = "size(self.metadata.name) <= " + MetaStoreCluster.NAME_LENGTH_MAX,
        message = "the maximum length of the name is " + MetaStoreCluster.NAME_LENGTH_MAX)
@AdditionalPrinterColumn(
        name = "Ready",
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
        name = "Spec",
        jsonPath = ".status.conditions[?(@.type==\"Applied\")].reason")
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public final class MetaStorePool extends CustomResource<PoolSpec, PoolStatus>
        implements Namespaced {
    private static final long serialVersionUID = 1L;

    /** The clusters that it is to have; none once it is being deleted. */
    public List<String> wantedClusters() {
        return isMarkedForDeletion()
                ? List.of()
                : Objects.requireNonNull(getSpec().clusters()).stream()
                        .map(cluster -> String.valueOf(cluster.name()))
                        .toList();
    }

    @Override
    @Default(MetaStoreCluster.UNSEEN)
    public PoolStatus getStatus() {
        return super.getStatus();
    }
}
