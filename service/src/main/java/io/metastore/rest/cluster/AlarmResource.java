package io.metastore.rest.cluster;

import static io.metastore.rest.resource.Resources.uni;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AlarmResponse;
import io.metastore.input.Ids;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.resource.Items;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** The alarms of the cluster. Event loop. */
@Path("/alarms")
public final class AlarmResource {
    public record Alarm(String alarm, String member) {}

    @GET
    @Operation(summary = "The raised alarms.")
    public Uni<Items<Alarm>> listAlarms(@Context Call call) {
        return raised(call).map(AlarmResource::items);
    }

    @DELETE
    @Operation(summary = "Clears all alarms, and responds with those that it cleared.")
    public Uni<Items<Alarm>> clearAlarms(@Context Call call) {
        return raised(call)
                .onItem()
                .transformToMulti(alarms -> Multi.createFrom().iterable(alarms))
                .call(alarm -> clear(alarm, call))
                .collect()
                .asList()
                .map(AlarmResource::items);
    }

    private Uni<AlarmResponse> clear(AlarmMember alarm, Call call) {
        var request =
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setAlarm(alarm.getAlarm())
                        .setMemberID(alarm.getMemberID());
        return uni(call.tenant().member().maintenance().alarm(request.build(), call.caller()));
    }

    private Uni<List<AlarmMember>> raised(Call call) {
        var request = AlarmRequest.newBuilder().setAction(AlarmAction.GET).build();
        return uni(call.tenant().member().maintenance().alarm(request, call.caller()))
                .map(AlarmResponse::getAlarmsList);
    }

    private static Items<Alarm> items(List<AlarmMember> alarms) {
        return Items.all(
                alarms.stream()
                        .map(one -> new Alarm(one.getAlarm().name(), Ids.text(one.getMemberID()))));
    }
}
