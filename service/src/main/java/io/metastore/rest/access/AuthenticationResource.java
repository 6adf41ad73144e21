package io.metastore.rest.access;

import static io.metastore.rest.resource.Resources.uni;

import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.node.auth.AuthService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.resource.AtRevision;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Whether clients must sign in. Event loop. */
@Path("/authentication")
public final class AuthenticationResource {
    @Schema(requiredProperties = "enabled", examples = "{\"enabled\": false}")
    public record Wanted(Boolean enabled) {}

    public record Authentication(boolean enabled) {}

    private static AuthService service(Call call) {
        return call.tenant().authentication().service();
    }

    @GET
    @Operation(summary = "Whether clients must sign in.")
    public Uni<AtRevision<Authentication>> getAuthentication(@Context Call call) {
        return uni(service(call).status(AuthStatusRequest.getDefaultInstance(), call.caller()))
                .map(now -> AtRevision.of(now.getHeader(), new Authentication(now.getEnabled())));
    }

    /** Responds from the change itself, because the next request may need a sign-in. */
    @PUT
    @Operation(summary = "Turns authentication on or off. There must be a user root before.")
    public Uni<AtRevision<Authentication>> changeAuthentication(Wanted wanted, @Context Call call) {
        var changed = new Authentication(wanted.enabled());
        return wanted.enabled()
                ? uni(service(call).enable(AuthEnableRequest.getDefaultInstance(), call.caller()))
                        .map(done -> AtRevision.of(done.getHeader(), changed))
                : uni(service(call).disable(AuthDisableRequest.getDefaultInstance(), call.caller()))
                        .map(done -> AtRevision.of(done.getHeader(), changed));
    }
}
