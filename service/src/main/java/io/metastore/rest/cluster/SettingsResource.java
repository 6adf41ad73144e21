package io.metastore.rest.cluster;

import static io.metastore.rest.resource.Resources.uni;

import io.metastore.api.admin.ReloadSettingsRequest;
import io.metastore.api.admin.ReloadSettingsResponse;
import io.metastore.node.settings.SettingsRejectedException;
import io.metastore.node.settings.SettingsService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.problem.ProblemCode;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The settings of this member. Event loop. */
@Path("/settings")
public final class SettingsResource {
    public record Reloaded(
            List<String> files,
            List<ChangedSetting> changed,
            @Schema(description = "The settings that differ, but change only at a start.")
                    List<String> needRestart,
            List<String> warnings) {}

    public record ChangedSetting(String name, String previous, String value) {}

    private final SettingsService settings;

    public SettingsResource(SettingsService settings) {
        this.settings = settings;
    }

    @GET
    @Operation(
            summary = "The settings in effect at this member that do not have their defaults.",
            description = "Only for the roles root and metastore-observer.")
    public Uni<Map<String, String>> getSettings(@Context Call call) {
        return uni(settings.changed(call.caller()));
    }

    @POST
    @Path("/reload")
    @Operation(
            summary = "Lets this member read its configuration file again.",
            description = "An invalid file changes nothing. Only for the role root.")
    public Uni<Reloaded> reloadSettings(@Context Call call) {
        return uni(settings.reload(ReloadSettingsRequest.getDefaultInstance(), call.caller()))
                .onFailure(SettingsRejectedException.class)
                .transform(
                        rejected ->
                                ProblemCode.FAILED_PRECONDITION.exception(
                                        String.valueOf(rejected.getMessage())))
                .map(SettingsResource::reloaded);
    }

    private static Reloaded reloaded(ReloadSettingsResponse response) {
        return new Reloaded(
                response.getFilesList(),
                response.getChangedList().stream()
                        .map(
                                each ->
                                        new ChangedSetting(
                                                each.getName(),
                                                each.getPrevious(),
                                                each.getValue()))
                        .toList(),
                response.getNeedRestartList(),
                response.getWarningsList());
    }
}
