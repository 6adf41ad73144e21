package io.metastore.rest.events;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.jdk.Background;
import io.metastore.message.Drain;
import io.metastore.node.access.WatchAccess;
import io.metastore.rest.exchange.EventSourceRetry;
import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.exchange.Failed;
import io.metastore.rest.problem.EtcdProblems;
import io.metastore.rest.problem.Problem;
import io.metastore.rest.problem.ProblemCode;
import io.metastore.watch.WatchHub;
import io.metastore.watch.WatchSink;
import io.metastore.watch.WatchStream;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client that is told about changes. The answer begins when the watcher is known to be possible,
 * so that a refusal has its own status: a browser would forever repeat a request that ended with
 * 200. Event loop.
 */
final class EventStream implements WatchSink {
    private static final int OK = 200;
    private static final int RECONNECT_MILLIS = 1_000;

    private final Exchange exchange;
    private final EventOptions options;
    private final SharedChanges changes;
    private final Runnable onEnd;
    private final EventWriter writer;
    private final WatchStream stream;
    private @Nullable ScheduledFuture<?> timer;
    private long createdRevision;
    private int quietTimes;
    private boolean begun;
    private @Nullable Drain drain;
    private boolean ended;

    private EventStream(Source source, Exchange exchange, EventOptions options, Runnable onEnd) {
        this.exchange = exchange;
        this.options = options;
        this.changes = source.changes();
        this.onEnd = onEnd;
        this.stream = source.hub().open(this, exchange.eventLoop());
        this.writer = new EventWriter(exchange, stream::onReady);
    }

    /**
     * Answers a request with events until the client leaves.
     *
     * @param onEnd called once, however the stream ends
     */
    static void open(Source source, Exchange exchange, EventOptions options, Runnable onEnd) {
        EventStream events = new EventStream(source, exchange, options, onEnd);
        exchange.request().response().closeHandler(closed -> events.end());
        events.drain = Drain.whenever(exchange.request().response(), events.stream::onReady);
        WatchAccess.create(events.stream, options.watch(), options.caller())
                .thenRun(() -> events.created(source.limits()));
    }

    private void created(EventLimits limits) {
        if (!ended) {
            begin();
            timer =
                    exchange.eventLoop()
                            .scheduleAtFixedRate(
                                    Background.logged(() -> tick(limits.quietPerProgress())),
                                    limits.keepAliveMillis(),
                                    limits.keepAliveMillis(),
                                    TimeUnit.MILLISECONDS);
        }
    }

    private void begin() {
        if (begun) {
            return;
        }
        begun = true;
        long start = options.watch().getStartRevision();
        long complete = start == 0 ? createdRevision : start - 1;
        begin(exchange, createdRevision)
                .setChunked(true)
                .write(
                        "retry: %d\n: connected, from revision %d\n\n"
                                .formatted(RECONNECT_MILLIS, complete + 1));
        if (complete > 0) {
            // A client that is cut off before its first event must not resume at the present.
            writer.add(EventMessage.progress(complete));
        }
    }

    /** Begins an answer that proxies neither keep nor collect. */
    static HttpServerResponse begin(Exchange exchange, long revision) {
        return exchange.begin(OK, revision)
                .putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Accel-Buffering", "no");
    }

    private void tick(int quietPerProgress) {
        quietTimes = writer.keepAlive() ? quietTimes + 1 : 0;
        if (quietTimes >= quietPerProgress) {
            quietTimes = 0;
            stream.progress();
        }
    }

    @Override
    public boolean isReady() {
        return !ended && writer.isReady() && (drain == null || !drain.isDue());
    }

    @Override
    public void send(WatchResponse response) {
        if (response.getCanceled()) {
            canceled(response);
        } else if (response.getCreated()) {
            createdRevision = response.getHeader().getRevision();
        } else {
            begin();
            if (response.getEventsCount() == 0) {
                writer.add(EventMessage.progress(response.getHeader().getRevision()));
            } else {
                writer.add(changes.messages(response, options.entries()));
            }
        }
    }

    private void canceled(WatchResponse response) {
        long compactRevision = response.getCompactRevision();
        String reason = response.getCancelReason();
        if (!begun) {
            refuse(compactRevision > 0 ? compacted(compactRevision) : refusal(reason));
        } else {
            writer.add(
                    compactRevision > 0
                            ? EventMessage.compacted(compactRevision)
                            : EventMessage.ended(ending(reason), reason));
            end();
        }
    }

    private static String ending(String reason) {
        return reason.startsWith(WatchStream.PREVIOUS_TOO_LARGE) ? "canceled" : "revoked";
    }

    private static Problem compacted(long compactRevision) {
        return EtcdProblems.of(EtcdError.COMPACTED)
                .with(json -> json.writeNumberField("compactRevision", compactRevision));
    }

    private static Problem refusal(String reason) {
        if (reason.equals(WatchStream.TOO_MANY_WATCHERS)) {
            return EtcdProblems.of(EtcdError.TOO_MANY_REQUESTS);
        }
        // A watch response has etcd's error as text alone.
        return Stream.of(EtcdError.values())
                .filter(error -> reason.endsWith(error.message()))
                .findFirst()
                .map(EtcdProblems::of)
                .orElseGet(() -> Problem.of(ProblemCode.INVALID_ARGUMENT, reason));
    }

    private void refuse(Problem problem) {
        begun = true;
        end();
        new Failed(problem).send(exchange);
    }

    @Override
    public void fail(EtcdError error) {
        if (!begun) {
            refuse(EtcdProblems.of(error));
            return;
        }
        if (exchange.isOpen()) {
            exchange.request().response().write(EventSourceRetry.pause() + "\n");
        }
        end();
    }

    private void end() {
        if (ended) {
            return;
        }
        ended = true;
        stream.close();
        if (timer != null) {
            timer.cancel(false);
        }
        if (begun && exchange.request().response().headWritten()) {
            writer.end();
        }
        onEnd.run();
    }

    /**
     * Where streams get their events from.
     *
     * @param changes what the streams of the same event loop share
     */
    record Source(WatchHub hub, SharedChanges changes, EventLimits limits) {}
}
