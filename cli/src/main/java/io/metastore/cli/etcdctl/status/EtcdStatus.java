package io.metastore.cli.etcdctl.status;

import io.metastore.api.MemberTrouble;
import io.metastore.api.admin.ClusterFacts;
import io.metastore.api.admin.MemberFacts;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.cli.command.Invocation;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The facts that etcd's interface gives. There, a member tells only about itself. */
public final class EtcdStatus {
    private static final long DEFAULT_QUOTA_BYTES = 2L << 30;
    private static final Pattern QUOTA =
            Pattern.compile("(?m)^etcd_server_quota_backend_bytes (-?[\\d.]+(?:[eE]\\+?\\d+)?)$");

    private EtcdStatus() {}

    /**
     * The status of etcd 3.5 has no quota, so this then reads the metrics.
     *
     * @return 0 if it is unknown, and negative if there is none
     */
    public static long quotaBytes(Invocation call, String url, StatusResponse status) {
        if (status.getDbSizeQuota() != 0) {
            return status.getDbSizeQuota();
        }
        try {
            Matcher metric = QUOTA.matcher(call.page(url, "/metrics"));
            return metric.find() ? (long) Double.parseDouble(metric.group(1)) : 0;
        } catch (IOException servesOnlyGrpc) {
            return 0;
        }
    }

    /**
     * @param etcd false for a member of MetaStore that lacks the call {@code Facts}
     */
    static ClusterFacts facts(
            StatusResponse status, List<Member> members, long quotaBytes, boolean etcd) {
        long self = status.getHeader().getMemberId();
        var facts =
                ClusterFacts.newBuilder()
                        .setEtcd(etcd)
                        .setClusterId(status.getHeader().getClusterId())
                        .setMemberId(self)
                        .setLeaderId(status.getLeader())
                        .setFull(hasAlarm(status, AlarmType.NOSPACE))
                        .setCorrupt(hasAlarm(status, AlarmType.CORRUPT))
                        // etcd's quota counts the whole file, with its free pages.
                        .setUsedBytes(etcd ? status.getDbSize() : status.getDbSizeInUse())
                        .setQuotaBytes(quotaBytes == 0 ? DEFAULT_QUOTA_BYTES : quotaBytes);
        for (Member member : members) {
            MemberFacts.Builder told =
                    facts.addMembersBuilder()
                            .setId(member.getID())
                            .setName(member.getName())
                            .addAllPeerUrls(member.getPeerURLsList())
                            .addAllClientUrls(member.getClientURLsList())
                            .setLearner(member.getIsLearner());
            if (member.getID() == self) {
                told.setResponds(true);
                status.getErrorsList().stream()
                        .flatMap(error -> MemberTrouble.parse(error).stream())
                        .forEach(trouble -> told.addTroubles(trouble.text()));
            }
        }
        return facts.build();
    }

    /** Without a leader, the texts in the status are the only way to learn of an alarm. */
    private static boolean hasAlarm(StatusResponse status, AlarmType type) {
        return status.getErrorsList().stream().anyMatch(error -> error.contains("alarm:" + type));
    }

    /** Adds what the other members have told about themselves to the facts of one. */
    static ClusterFacts merged(ClusterFacts one, List<ClusterFacts> all) {
        ClusterFacts.Builder merged = one.toBuilder();
        for (ClusterFacts other : all) {
            merged.setUsedBytes(Math.max(merged.getUsedBytes(), other.getUsedBytes()));
            for (MemberFacts.Builder member : merged.getMembersBuilderList()) {
                if (member.getId() == other.getMemberId()) {
                    member.setResponds(true).clearTroubles().addAllTroubles(ownTroubles(other));
                }
            }
        }
        return merged.build();
    }

    static List<String> ownTroubles(ClusterFacts facts) {
        return facts.getMembersList().stream()
                .filter(member -> member.getId() == facts.getMemberId())
                .flatMap(member -> member.getTroublesList().stream())
                .toList();
    }
}
