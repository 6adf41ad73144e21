package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.metastore.operator.api.MetaStoreCluster;
import java.util.ArrayList;
import java.util.List;

/**
 * Who owns the claim of a member. Kubernetes deletes a claim with its owner, so this is the cluster
 * if its volumes are to go with it, and never the stateful set, which can be deleted on its own.
 */
public final class VolumeOwners {
    private VolumeOwners() {}

    /** The owners that a claim should have. Those that others have added remain. */
    public static List<OwnerReference> of(MetaStoreCluster cluster, List<OwnerReference> present) {
        List<OwnerReference> owners = new ArrayList<>(present);
        owners.removeIf(
                owner ->
                        owner.getKind().equals("StatefulSet")
                                && owner.getName().equals(cluster.getMetadata().getName()));
        if (!cluster.getSpec().storageOrDefault().deletesWhenDeleted()) {
            owners.removeIf(owner -> owner.getUid().equals(cluster.getMetadata().getUid()));
        } else if (owners.stream().noneMatch(owner -> owner.getKind().equals(cluster.getKind()))) {
            OwnerReference reference = Owner.reference(cluster);
            // A claim that a deleted cluster of this name still owns is about to go.
            owners.add(new OwnerReferenceBuilder(reference).withController(null).build());
        }
        return owners;
    }
}
