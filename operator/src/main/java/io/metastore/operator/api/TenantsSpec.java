package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Who may ask a cluster for tenants. */
public record TenantsSpec(
        @Size(max = 1024)
                @JsonPropertyDescription(
                        "Namespaces that may have tenants besides the cluster's own, or * for all. The tenants of a namespace that is taken off the list lose their access, and keep their data.")
                @Nullable List<String> namespaces,
        @JsonPropertyDescription(
                        "Whether the quotas of the tenants may add up to more than that of the cluster (default: false).")
                @Nullable Boolean overcommit) {

    static final String NAME = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$";
    static final TenantsSpec DEFAULT = new TenantsSpec(null, null);

    public boolean lists(String namespace) {
        return namespaces != null && (namespaces.contains(namespace) || namespaces.contains("*"));
    }

    public boolean overcommits() {
        return Boolean.TRUE.equals(overcommit);
    }
}
