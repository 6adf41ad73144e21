package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.metastore.operator.plan.ImageVerdict;
import java.util.Optional;

/**
 * What the members are started with.
 *
 * @param image the specified one if it is accepted, otherwise the present one
 * @param template digest of the pod template
 * @param checkDue the job that has yet to be created to check the specified image
 */
public record ImageChoice(
        String image, String template, ImageVerdict verdict, Optional<Job> checkDue) {
    public static final String CONDITION = "ImageAccepted";
}
