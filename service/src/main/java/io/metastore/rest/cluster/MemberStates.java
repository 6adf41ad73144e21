package io.metastore.rest.cluster;

import com.fasterxml.jackson.core.JsonGenerator;
import io.metastore.api.admin.VersionResponse;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.membership.MemberReport;
import io.metastore.node.membership.MembershipController;
import io.metastore.node.upgrade.UpgradeService;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Writes how the members are, as far as this one knows. It asks them all the time anyway, so this
 * costs no request. Any thread.
 */
public final class MemberStates {
    private final MaintenanceService maintenance;
    private final MembershipController membership;
    private final UpgradeService upgrades;

    public MemberStates(
            MaintenanceService maintenance,
            MembershipController membership,
            UpgradeService upgrades) {
        this.upgrades = upgrades;
        this.maintenance = maintenance;
        this.membership = membership;
    }

    /** Writes the field {@code state}; it is null if the member does not respond. */
    void write(JsonGenerator json, Member member) throws IOException {
        StatusResponse own = maintenance.status();
        Optional<MemberReport> report =
                own.getHeader().getMemberId() == member.getID()
                        ? Optional.of(own(own))
                        : membership.report(member.getID());
        if (report.isEmpty()) {
            json.writeNullField("state");
            return;
        }
        MemberReport state = report.get();
        json.writeObjectFieldStart("state");
        json.writeStringField("role", role(member, own.getLeader()));
        json.writeStringField("version", state.version());
        json.writeNumberField("entriesBehind", state.entriesBehind());
        json.writeNumberField("dataBytes", state.dataBytes());
        json.writeNumberField("dataBytesInUse", state.dataBytesInUse());
        json.writeNumberField(
                "roundTripMicros", TimeUnit.NANOSECONDS.toMicros(state.roundTripNanos()));
        program(json, state.ownVersion());
        json.writeEndObject();
    }

    /** Writes the program of this member and the level that it has applied. */
    void writeOwnProgram(JsonGenerator json) throws IOException {
        program(json, upgrades.version());
    }

    /** Writes the level of the cluster, and that of the newest program among its members. */
    void writeLevels(JsonGenerator json, List<Member> members) throws IOException {
        Stream<VersionResponse> others =
                members.stream()
                        .flatMap(member -> membership.report(member.getID()).stream())
                        .map(MemberReport::ownVersion);
        int level = 0;
        int target = 0;
        for (VersionResponse known :
                Stream.concat(Stream.of(upgrades.version()), others).toList()) {
            level = Math.max(level, known.getLevel());
            target = Math.max(target, known.getProgram().getHighestLevel());
        }
        json.writeNumberField("level", level);
        json.writeNumberField("targetLevel", target);
    }

    private static void program(JsonGenerator json, VersionResponse version) throws IOException {
        json.writeObjectFieldStart("program");
        json.writeStringField("version", version.getProgram().getVersion());
        json.writeStringField("commit", version.getProgram().getCommit());
        json.writeNumberField("highestLevel", version.getProgram().getHighestLevel());
        json.writeEndObject();
        json.writeNumberField("level", version.getLevel());
    }

    private MemberReport own(StatusResponse status) {
        return new MemberReport(
                status.getVersion(),
                upgrades.version(),
                Math.max(0, status.getRaftIndex() - status.getRaftAppliedIndex()),
                status.getDbSize(),
                status.getDbSizeInUse(),
                0);
    }

    private static String role(Member member, long leader) {
        if (member.getIsLearner()) {
            return "learner";
        }
        return member.getID() == leader ? "leader" : "follower";
    }
}
