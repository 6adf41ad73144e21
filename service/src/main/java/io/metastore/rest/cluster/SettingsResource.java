package io.metastore.rest.cluster;

import static io.metastore.rest.resource.Resources.uni;

import io.metastore.api.admin.ReloadSettingsRequest;
import io.metastore.node.settings.SettingsService;
import io.metastore.rest.exchange.Call;
import io.metastore.result.Reloaded;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** The settings of this member. Event loop. */
@Path("/settings")
public final class SettingsResource {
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
                .map(Reloaded::of);
    }
}
