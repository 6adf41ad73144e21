package io.metastore.operator.member;

import io.metastore.api.MemberTrouble;
import io.metastore.operator.plan.Refusal;
import io.metastore.operator.plan.Usage;
import java.util.List;
import java.util.Optional;

/**
 * The status that a member reports.
 *
 * @param leaderId 0 if there is none
 * @param version of etcd, with which it is compatible
 * @param programVersion of MetaStore; empty if it does not tell it
 * @param levels empty if it does not tell them, as a learner does
 * @param troubles why it is unfit for writes
 */
public record MemberReport(
        long clusterId,
        long memberId,
        long leaderId,
        boolean learner,
        long appliedIndex,
        long revision,
        long stateBytes,
        Usage usage,
        String version,
        String programVersion,
        Optional<MemberLevels> levels,
        MemberDuties duties,
        Refusal refusal,
        List<MemberTrouble> troubles) {}
