package io.metastore.rest.session;

import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.input.JsonInput;
import io.metastore.node.access.Caller;
import io.metastore.node.auth.Authentication;
import io.metastore.node.auth.UserAccess;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.JsonContent;
import io.metastore.rest.json.PermissionJson;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The path {@code /api/v1/session}. Event loop. */
public final class SessionEndpoints {
    private static final int OK = 200;

    private final Authentication authentication;

    public SessionEndpoints(Authentication authentication) {
        this.authentication = authentication;
    }

    /** Checks a name and a password, and gives the browser a token. */
    public CompletionStage<Reply> signIn(Call call) {
        return call.json()
                .thenApply(SessionEndpoints::request)
                .thenCompose(
                        request -> authentication.signIn().authenticate(request, call.caller()))
                .thenApply(response -> cookie(call, response.getToken()));
    }

    private static AuthenticateRequest request(JsonInput input) {
        AuthenticateRequest request =
                AuthenticateRequest.newBuilder()
                        .setName(input.requiredBytes("name").toStringUtf8())
                        .setPassword(input.requiredBytes("password").toStringUtf8())
                        .build();
        input.end();
        return request;
    }

    /** Takes the token from the browser. */
    public CompletionStage<Reply> signOut(Call call) {
        return CompletableFuture.completedFuture(cookie(call, ""));
    }

    private static Reply cookie(Call call, String token) {
        var request = call.exchange().request();
        return new JsonReply(
                OK,
                call.exchange().revision(),
                0,
                json -> {
                    json.writeStartObject();
                    json.writeEndObject();
                },
                Map.of("Set-Cookie", SessionCookie.header(request, token)));
    }

    /** As whom the client acts, and what it may do. */
    public CompletionStage<Reply> get(Call call) {
        Caller caller = call.caller();
        String user = caller.principal().user();
        return authentication
                .service()
                .access(caller)
                .thenApply(
                        access -> JsonReply.of(OK, call.exchange().revision(), json(user, access)));
    }

    private static JsonContent json(String user, UserAccess access) {
        return json -> {
            json.writeStartObject();
            if (user.isEmpty()) {
                json.writeNullField("user");
            } else {
                json.writeStringField("user", user);
            }
            json.writeBooleanField("all", access.all());
            json.writeArrayFieldStart("roles");
            for (String role : access.roles()) {
                json.writeString(role);
            }
            json.writeEndArray();
            PermissionJson.write(json, access.permissions());
            json.writeEndObject();
        };
    }
}
