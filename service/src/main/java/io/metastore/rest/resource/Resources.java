package io.metastore.rest.resource;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.JsonContent;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.concurrent.CompletionStage;

/** The root of all resources, and what they have in common. */
@ApplicationPath(Resources.ROOT)
public final class Resources extends Application {
    public static final String ROOT = "/api/v1";

    /** The result of a call of the node. A client that leaves cancels only a copy of the stage. */
    public static <T> Uni<T> uni(CompletionStage<T> stage) {
        return Uni.createFrom().completionStage(stage.thenApply(result -> result));
    }

    /** Lets a route outside of {@link #ROOT} respond with the result of a resource. */
    public static CompletionStage<Reply> reply(int status, Uni<?> result) {
        return result.map(value -> reply(status, value)).subscribeAsCompletionStage();
    }

    static Reply reply(int status, Object result) {
        return exchange -> {
            AtRevision<?> known =
                    result instanceof AtRevision<?> at
                            ? at
                            : new AtRevision<>(exchange.revision(), result);
            JsonContent content = json -> Json.MAPPER.writeValue(json, known.data());
            JsonReply.of(status, known.revision(), content).send(exchange);
        };
    }

    /** Loaded with the first result. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }
}
