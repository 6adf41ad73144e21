package io.metastore.operator.reconcile;

import io.fabric8.kubernetes.client.CustomResource;

/** A resource that contains only its name and the new status. */
public final class StatusPatch {
    private StatusPatch() {}

    /**
     * Fills in an empty resource.
     *
     * @param of the resource to update
     */
    public static <S, R extends CustomResource<?, S>> R of(R empty, R of, S status) {
        empty.getMetadata().setName(of.getMetadata().getName());
        empty.getMetadata().setNamespace(of.getMetadata().getNamespace());
        empty.setStatus(status);
        return empty;
    }
}
