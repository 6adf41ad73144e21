package io.metastore.operator.api;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a {@link ClusterStatus} by the names of its fields. One that is not set is absent. */
public final class ClusterStatusBuilder {
    private @Nullable Long observedGeneration;
    private @Nullable Integer replicas;
    private @Nullable Integer readyReplicas;
    private @Nullable Integer expectedVoters;
    private @Nullable String volumeSize;
    private @Nullable Long snapshotBytes;
    private @Nullable String selector;
    private @Nullable String clusterId;
    private @Nullable String version;
    private @Nullable String programVersion;
    private @Nullable String image;
    private @Nullable Integer level;
    private @Nullable Integer targetLevel;
    private @Nullable String upgradedSince;
    private @Nullable String leader;
    private @Nullable String step;
    private @Nullable LastBackup lastBackup;
    private @Nullable ContinuousStatus backup;
    private @Nullable StandbyStatus standby;
    private @Nullable TenantNumbers tenants;
    private @Nullable String observedAt;
    private @Nullable Map<String, Long> revisions;
    private @Nullable ManagedAccess managedAccess;
    private @Nullable List<MemberStatus> members;
    private @Nullable List<Condition> conditions;

    public ClusterStatusBuilder observedGeneration(@Nullable Long value) {
        observedGeneration = value;
        return this;
    }

    public ClusterStatusBuilder replicas(@Nullable Integer value) {
        replicas = value;
        return this;
    }

    public ClusterStatusBuilder readyReplicas(@Nullable Integer value) {
        readyReplicas = value;
        return this;
    }

    public ClusterStatusBuilder expectedVoters(@Nullable Integer value) {
        expectedVoters = value;
        return this;
    }

    public ClusterStatusBuilder volumeSize(@Nullable String value) {
        volumeSize = value;
        return this;
    }

    public ClusterStatusBuilder snapshotBytes(@Nullable Long value) {
        snapshotBytes = value;
        return this;
    }

    public ClusterStatusBuilder selector(@Nullable String value) {
        selector = value;
        return this;
    }

    public ClusterStatusBuilder clusterId(@Nullable String value) {
        clusterId = value;
        return this;
    }

    public ClusterStatusBuilder version(@Nullable String value) {
        version = value;
        return this;
    }

    public ClusterStatusBuilder programVersion(@Nullable String value) {
        programVersion = value;
        return this;
    }

    public ClusterStatusBuilder image(@Nullable String value) {
        image = value;
        return this;
    }

    public ClusterStatusBuilder level(@Nullable Integer value) {
        level = value;
        return this;
    }

    public ClusterStatusBuilder targetLevel(@Nullable Integer value) {
        targetLevel = value;
        return this;
    }

    public ClusterStatusBuilder upgradedSince(@Nullable String value) {
        upgradedSince = value;
        return this;
    }

    public ClusterStatusBuilder leader(@Nullable String value) {
        leader = value;
        return this;
    }

    public ClusterStatusBuilder step(@Nullable String value) {
        step = value;
        return this;
    }

    public ClusterStatusBuilder lastBackup(@Nullable LastBackup value) {
        lastBackup = value;
        return this;
    }

    public ClusterStatusBuilder backup(@Nullable ContinuousStatus value) {
        backup = value;
        return this;
    }

    public ClusterStatusBuilder standby(@Nullable StandbyStatus value) {
        standby = value;
        return this;
    }

    public ClusterStatusBuilder tenants(@Nullable TenantNumbers value) {
        tenants = value;
        return this;
    }

    public ClusterStatusBuilder observedAt(@Nullable String value) {
        observedAt = value;
        return this;
    }

    public ClusterStatusBuilder revisions(@Nullable Map<String, Long> value) {
        revisions = value;
        return this;
    }

    public ClusterStatusBuilder managedAccess(@Nullable ManagedAccess value) {
        managedAccess = value;
        return this;
    }

    public ClusterStatusBuilder members(@Nullable List<MemberStatus> value) {
        members = value;
        return this;
    }

    public ClusterStatusBuilder conditions(@Nullable List<Condition> value) {
        conditions = value;
        return this;
    }

    public ClusterStatus build() {
        return new ClusterStatus(
                observedGeneration,
                replicas,
                readyReplicas,
                expectedVoters,
                volumeSize,
                snapshotBytes,
                selector,
                clusterId,
                version,
                programVersion,
                image,
                level,
                targetLevel,
                upgradedSince,
                leader,
                step,
                lastBackup,
                backup,
                standby,
                tenants,
                observedAt,
                revisions,
                managedAccess,
                members,
                conditions);
    }
}
