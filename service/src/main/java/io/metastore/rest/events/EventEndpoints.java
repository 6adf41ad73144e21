package io.metastore.rest.events;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.log.LimitWarning;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.exchange.Reply;
import io.metastore.watch.WatchHub;
import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The path {@code /api/v1/watch}. Event loop. */
public final class EventEndpoints {
    private final WatchHub hub;
    private final EventLimits limits;
    private final Map<EventLoop, SharedChanges> changes = new ConcurrentHashMap<>();

    /** Clients that receive events at the moment. */
    private final AtomicInteger streams = new AtomicInteger();

    public EventEndpoints(WatchHub hub, EventLimits limits) {
        this.hub = hub;
        this.limits = limits;
    }

    public CompletionStage<Reply> get(Call call) {
        return CompletableFuture.completedFuture(reply(EventOptions.of(call)));
    }

    /** The same with the options in JSON, for clients that can send a body. */
    public CompletionStage<Reply> post(Call call) {
        return call.json().thenApply(input -> reply(EventOptions.of(call, input)));
    }

    private Reply reply(EventOptions options) {
        // The stream would end too, but could not tell the reason.
        options.caller().admitRead(WatchCreateRequest.getDefaultInstance());
        return exchange -> {
            if (exchange.isHead()) {
                EventStream.begin(exchange, exchange.revision()).end();
                return;
            }
            if (streams.incrementAndGet() > limits.streamsMax().getAsInt()) {
                streams.decrementAndGet();
                LimitWarning.EVENT_STREAMS.reached();
                throw EtcdError.TOO_MANY_REQUESTS.exception();
            }
            EventStream.open(source(exchange), exchange, options, streams::decrementAndGet);
        };
    }

    private EventStream.Source source(Exchange exchange) {
        EventLoop eventLoop = exchange.eventLoop();
        return new EventStream.Source(
                hub, changes.computeIfAbsent(eventLoop, SharedChanges::new), limits);
    }
}
