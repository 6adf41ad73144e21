package io.metastore.rest.cluster;

import io.metastore.node.access.RequestKind;
import io.metastore.node.maintenance.RevisionTimes;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Parameters;
import io.metastore.rest.exchange.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Tells which revision was current some time ago. Event loop. */
final class RevisionEndpoint {
    private static final int OK = 200;

    private final RevisionTimes times;

    RevisionEndpoint(RevisionTimes times) {
        this.times = times;
    }

    CompletionStage<Reply> get(Call call) {
        call.caller().admit(RequestKind.STATUS);
        long seconds = call.parameters().seconds("ago", 0);
        long revision =
                times.ago(TimeUnit.SECONDS.toNanos(seconds))
                        .orElseThrow(
                                () ->
                                        Parameters.invalid(
                                                "ago",
                                                "is longer than this member remembers; it only"
                                                        + " knows the time since its start"));
        return CompletableFuture.completedFuture(
                JsonReply.of(
                        OK,
                        call.exchange().revision(),
                        json -> {
                            json.writeStartObject();
                            json.writeNumberField("revision", revision);
                            json.writeEndObject();
                        }));
    }
}
