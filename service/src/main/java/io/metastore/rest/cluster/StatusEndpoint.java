package io.metastore.rest.cluster;

import com.fasterxml.jackson.core.JsonGenerator;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.input.Ids;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.maintenance.QuotaWarning;
import io.metastore.node.membership.ClusterService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Shows the cluster and this member, as far as this member knows. It answers without a leader, too.
 * Event loop.
 */
public final class StatusEndpoint {
    private static final int OK = 200;

    private final MaintenanceService maintenance;
    private final ClusterService cluster;
    private final MemberStates states;
    private final LongSupplier compactRevision;
    private final QuotaWarning quota;

    /**
     * @param compactRevision the revision of the last compaction; negative before the first one
     */
    public StatusEndpoint(
            MaintenanceService maintenance,
            ClusterService cluster,
            MemberStates states,
            LongSupplier compactRevision,
            QuotaWarning quota) {
        this.quota = quota;
        this.maintenance = maintenance;
        this.cluster = cluster;
        this.states = states;
        this.compactRevision = compactRevision;
    }

    public CompletionStage<Reply> get(Call call) {
        return cluster.knownMembers(call.caller())
                .thenApply(members -> reply(maintenance.status(), members));
    }

    private Reply reply(StatusResponse status, List<Member> members) {
        return JsonReply.of(
                OK,
                status.getHeader().getRevision(),
                json -> {
                    json.writeStartObject();
                    json.writeBooleanField("healthy", status.getErrorsCount() == 0);
                    json.writeArrayFieldStart("errors");
                    for (String error : status.getErrorsList()) {
                        json.writeString(error);
                    }
                    json.writeEndArray();
                    json.writeNumberField("revision", status.getHeader().getRevision());
                    json.writeNumberField(
                            "compactRevision", Math.max(0, compactRevision.getAsLong()));
                    cluster(json, status, members);
                    member(json, status);
                    json.writeEndObject();
                });
    }

    private void cluster(JsonGenerator json, StatusResponse status, List<Member> members)
            throws IOException {
        json.writeObjectFieldStart("cluster");
        json.writeStringField("id", Ids.text(status.getHeader().getClusterId()));
        if (status.getLeader() == 0) {
            json.writeNullField("leader");
        } else {
            json.writeStringField("leader", Ids.text(status.getLeader()));
        }
        json.writeNumberField("term", status.getRaftTerm());
        MemberJson.write(json, "members", members, states);
        states.writeLevels(json, members);
        json.writeEndObject();
    }

    private void member(JsonGenerator json, StatusResponse status) throws IOException {
        long id = status.getHeader().getMemberId();
        json.writeObjectFieldStart("member");
        json.writeStringField("id", Ids.text(id));
        json.writeStringField("role", role(status, id));
        json.writeStringField("version", status.getVersion());
        json.writeNumberField("appliedIndex", status.getRaftAppliedIndex());
        json.writeNumberField("committedIndex", status.getRaftIndex());
        json.writeNumberField("dataBytes", status.getDbSize());
        json.writeNumberField("dataBytesInUse", status.getDbSizeInUse());
        json.writeNumberField("quotaBytes", status.getDbSizeQuota());
        OptionalInt history = quota.historyPercent();
        if (history.isPresent()) {
            json.writeNumberField("historyPercent", history.getAsInt());
        }
        states.writeOwnProgram(json);
        json.writeEndObject();
    }

    private static String role(StatusResponse status, long id) {
        if (status.getIsLearner()) {
            return "learner";
        }
        return status.getLeader() == id ? "leader" : "follower";
    }
}
