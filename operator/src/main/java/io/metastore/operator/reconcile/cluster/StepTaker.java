package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberCalls;
import io.metastore.operator.plan.Member;
import io.metastore.operator.plan.Step;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** Executes steps. Changes of members go to the cluster, all others to {@link KubernetesSteps}. */
@ApplicationScoped
public class StepTaker {
    private final KubernetesSteps kubernetes;
    private final MemberCalls calls;

    StepTaker(KubernetesSteps kubernetes, MemberCalls calls) {
        this.kubernetes = kubernetes;
        this.calls = calls;
    }

    /**
     * Executes one step.
     *
     * @throws RuntimeException if the step failed; the next observation shows whether it took
     *     effect
     */
    void take(Step step, MetaStoreCluster cluster, Observation observation) {
        if (step instanceof Step.AddLearner add) {
            calls.addLearner(observation.leaderAddress(), add.peerUrl());
        } else if (step instanceof Step.Promote promote) {
            calls.promote(observation.leaderAddress(), promote.member().id());
        } else if (step instanceof Step.RemoveMember remove) {
            calls.remove(remover(observation, remove.member()), remove.member().id());
        } else if (step instanceof Step.MoveLeader move) {
            calls.moveLeader(observation.leaderAddress(), move.to().id());
        } else if (step instanceof Step.FinishUpgrade) {
            calls.finishUpgrade(observation.leaderAddress());
        } else {
            kubernetes.take(step, cluster, observation);
        }
    }

    /**
     * Starts the check of a new image. It is no step of the planner: the image may be what repairs
     * the cluster, and a job that cannot be created must not keep repairs waiting.
     *
     * @return why that failed
     */
    Optional<String> checkImage(MetaStoreCluster cluster, Observation observation) {
        if (cluster.getSpec().isPaused()) {
            return Optional.empty();
        }
        try {
            observation.image().checkDue().ifPresent(kubernetes::apply);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** No step of the planner, because it is most needed while that waits for a majority. */
    void labelPods(Observation observation) {
        observation.evictions().forEach(kubernetes::label);
    }

    /** A member that remains in the cluster and can therefore report the result. */
    private static MemberAddress remover(Observation observation, Member leaving) {
        return observation.state().memberList().stream()
                .filter(member -> !member.equals(leaving) && !member.learner())
                .filter(observation.state()::isHealthy)
                .map(member -> observation.addresses().get(member.ordinal()))
                .findFirst()
                .orElseGet(observation::leaderAddress);
    }
}
