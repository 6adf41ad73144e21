package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The last observed state of a cluster and the current step. */
public record ClusterStatus(
        @JsonPropertyDescription("Generation of the specification that this status describes.")
                @Nullable Long observedGeneration,
        @StatusReplicas @JsonPropertyDescription("Number of existing pods.")
                @Nullable Integer replicas,
        @JsonPropertyDescription("Number of healthy voting members.")
                @Nullable Integer readyReplicas,
        @JsonPropertyDescription("Number of voting members below which the cluster is degraded.")
                @Nullable Integer expectedVoters,
        @Size(max = 32) @JsonPropertyDescription("Largest size that the claim of a member has got.")
                @Nullable String volumeSize,
        @JsonPropertyDescription("Disk for a snapshot, if that has outgrown the quota.")
                @Nullable Long snapshotBytes,
        @LabelSelector @JsonPropertyDescription("Label selector for the pods.")
                @Nullable String selector,
        @JsonPropertyDescription("ID of the cluster in hexadecimal.") @Nullable String clusterId,
        @JsonPropertyDescription("Oldest version of etcd that a member reports to clients.")
                @Nullable String version,
        @JsonPropertyDescription("Oldest version of MetaStore among the members.")
                @Nullable String programVersion,
        @JsonPropertyDescription(
                        "Image for the members. Differs from the specification while that is not accepted.")
                @Nullable String image,
        @JsonPropertyDescription("Level of the cluster. Programs below it cannot be members.")
                @Nullable Integer level,
        @JsonPropertyDescription("Level that finishing the upgrade would reach.")
                @Nullable Integer targetLevel,
        @JsonPropertyDescription(
                        "When all members were first healthy with the program of the unfinished upgrade.")
                @Nullable String upgradedSince,
        @JsonPropertyDescription("Name of the leader.") @Nullable String leader,
        @JsonPropertyDescription("What the operator is doing or waiting for.")
                @Nullable String step,
        @JsonPropertyDescription("Latest complete backup.") @Nullable LastBackup lastBackup,
        @JsonPropertyDescription("The continuous backup.") @Nullable ContinuousStatus backup,
        @JsonPropertyDescription("The mode and the lag, if the cluster is or is to be a standby.")
                @Nullable StandbyStatus standby,
        @JsonPropertyDescription("Numbers of tenants. They stay when members are unreachable.")
                @Nullable TenantNumbers tenants,
        @JsonPropertyDescription(
                        "When the operator last observed the members. Renewed about every 30 seconds.")
                @Nullable String observedAt,
        @JsonPropertyDescription("Last known revision of each member, by the name of its pod.")
                @Nullable Map<String, Long> revisions,
        @JsonPropertyDescription(
                        "Users and roles that are deleted when spec.auth stops listing them.")
                @Nullable ManagedAccess managedAccess,
        @Nullable List<MemberStatus> members,
        @Nullable List<Condition> conditions) {
    /** Whether the cluster is neither a standby nor about to become one. */
    public boolean takesWrites() {
        return standby == null || standby.mode() == Mode.Primary;
    }

    /** Whether the cluster or one of its tenants has something to promote. */
    public boolean hasStandbys() {
        Mode mode = standby == null ? null : standby.mode();
        return mode == Mode.Standby
                || mode == Mode.Loading
                || (tenants != null && tenants.standbys() > 0);
    }

    /** Has only what is remembered of a continuous backup. */
    public static ClusterStatus ofBackup(
            @Nullable Long snapshotBytes,
            @Nullable ContinuousStatus backup,
            @Nullable List<Condition> conditions) {
        return new ClusterStatusBuilder()
                .snapshotBytes(snapshotBytes)
                .backup(backup)
                .conditions(conditions)
                .build();
    }
}
