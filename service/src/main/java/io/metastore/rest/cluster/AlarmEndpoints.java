package io.metastore.rest.cluster;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AlarmResponse;
import io.metastore.input.Ids;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The path {@code /api/v1/alarms}. Event loop. */
public final class AlarmEndpoints {
    private static final int OK = 200;

    private final MaintenanceService maintenance;

    public AlarmEndpoints(MaintenanceService maintenance) {
        this.maintenance = maintenance;
    }

    public CompletionStage<Reply> list(Call call) {
        return raised(call).thenApply(alarms -> reply(call, alarms));
    }

    /** Clears all alarms, and answers with those that it cleared. */
    public CompletionStage<Reply> clear(Call call) {
        return raised(call)
                .thenCompose(
                        alarms -> {
                            CompletionStage<?> cleared = CompletableFuture.completedFuture(null);
                            for (AlarmMember alarm : alarms) {
                                cleared = cleared.thenCompose(before -> clear(call, alarm));
                            }
                            return cleared.thenApply(done -> reply(call, alarms));
                        });
    }

    private CompletionStage<AlarmResponse> clear(Call call, AlarmMember alarm) {
        return maintenance.alarm(
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setAlarm(alarm.getAlarm())
                        .setMemberID(alarm.getMemberID())
                        .build(),
                call.caller());
    }

    private CompletionStage<List<AlarmMember>> raised(Call call) {
        return maintenance
                .alarm(AlarmRequest.newBuilder().setAction(AlarmAction.GET).build(), call.caller())
                .thenApply(AlarmResponse::getAlarmsList);
    }

    private static Reply reply(Call call, List<AlarmMember> alarms) {
        return JsonReply.of(
                OK,
                call.exchange().revision(),
                json -> {
                    json.writeStartObject();
                    json.writeArrayFieldStart("items");
                    for (AlarmMember alarm : alarms) {
                        json.writeStartObject();
                        json.writeStringField("alarm", alarm.getAlarm().name());
                        json.writeStringField("member", Ids.text(alarm.getMemberID()));
                        json.writeEndObject();
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                });
    }
}
