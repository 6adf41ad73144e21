package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The storage engine and the volumes of the members. */
@ValidationRule(
        value =
                "has(self.storageClassName) == has(oldSelf.storageClassName) &&"
                        + " (!has(self.storageClassName) || self.storageClassName =="
                        + " oldSelf.storageClassName)",
        message = "storageClassName cannot be changed; create a new cluster from a backup instead")
@ValidationRule(
        value =
                "!has(self.size) || (isQuantity(self.size) &&"
                        + " quantity(self.size).compareTo(quantity('64Mi')) >= 0)",
        message = "size must be a quantity of at least 64Mi")
public record StorageSpec(
        @Default("memory")
                @JsonPropertyDescription(
                        "Storage engine: memory keeps the data in memory, rocksdb on the volume.")
                @Nullable StorageEngine engine,
        @Default("10Gi")
                @Size(min = 1, max = 32)
                @JsonPropertyDescription(
                        "Size of each member's volume. It can be increased if"
                                + " the storage class supports it.")
                @Nullable String size,
        @Size(min = 1, max = 253)
                @JsonPropertyDescription(
                        "Storage class of the volumes (default: the cluster's" + " default class).")
                @Nullable String storageClassName,
        @Default("Delete")
                @JsonPropertyDescription(
                        "Whether to delete or retain the volume of a removed" + " member.")
                @Nullable VolumePolicy whenScaled,
        @Default("Retain")
                @JsonPropertyDescription(
                        "Whether to delete or retain the volumes when the" + " cluster is deleted.")
                @Nullable VolumePolicy whenDeleted) {

    static final StorageSpec DEFAULT = new StorageSpec(null, null, null, null, null);

    private static final String SIZE = "10Gi";

    public StorageEngine engineOrDefault() {
        return engine == null ? StorageEngine.memory : engine;
    }

    public String sizeOrDefault() {
        return size == null ? SIZE : size;
    }

    public boolean deletesWhenScaled() {
        return whenScaled != VolumePolicy.Retain;
    }

    public boolean deletesWhenDeleted() {
        return whenDeleted == VolumePolicy.Delete;
    }
}
