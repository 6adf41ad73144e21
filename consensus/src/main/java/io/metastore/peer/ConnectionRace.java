package io.metastore.peer;

import io.metastore.address.PeerAddress;
import io.metastore.jdk.Background;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Opens one connection to a member that has several addresses.
 *
 * <p>An address in a network that is down gives no error for as long as an election timeout. So the
 * next address is tried when one has failed or has had a head start, and the first complete
 * handshake wins (as in RFC 8305). Used once, on the thread of the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the winner has the outcome
final class ConnectionRace {
    private static final long HEAD_START_MILLIS = 250;

    /** Both lanes may race at once, and the other member closes connections beyond its limit. */
    private static final int RUNNING_MAX = PeerListener.OF_ONE_MEMBER_MAX / 2;

    /** A peer URL, and one of the addresses of its host. */
    record Route(PeerAddress url, InetAddress address) {
        @Override
        public String toString() {
            String ip = NetUtil.toAddressString(address);
            return ip.equals(url.host()) ? url.toString() : "%s (%s)".formatted(url, ip);
        }
    }

    private final EventLoop thread;
    private final Function<Route, CompletableFuture<OutgoingConnection>> connect;
    private final RefusalLog log;
    private final boolean allAtOnce;
    private final CompletableFuture<OutgoingConnection> winner = new CompletableFuture<>();
    private final Deque<Route> untried = new ArrayDeque<>();
    private final Map<Route, CompletableFuture<OutgoingConnection>> running = new LinkedHashMap<>();
    private final Map<String, String> failures = new LinkedHashMap<>();
    private Throwable lastFailure = new IOException("the address is not known");
    private int lookupsLeft;
    private boolean headStartRuns;

    /**
     * @param connect begins an attempt, which closes its socket when it is cancelled
     * @param allAtOnce for a process that is no member yet. It asks only once whether it has lost
     *     its data, and takes a late answer for none
     */
    ConnectionRace(
            EventLoop thread,
            Function<Route, CompletableFuture<OutgoingConnection>> connect,
            RefusalLog log,
            boolean allAtOnce) {
        this.allAtOnce = allAtOnce;
        this.thread = thread;
        this.connect = connect;
        this.log = log;
    }

    /** The stage fails when all addresses of all URLs have failed. */
    CompletionStage<OutgoingConnection> run(
            List<PeerAddress> urls,
            Function<PeerAddress, CompletionStage<List<InetAddress>>> lookUp) {
        lookupsLeft = urls.size();
        for (PeerAddress url : urls) {
            lookUp.apply(url)
                    .whenComplete((found, failure) -> step(() -> lookedUp(url, found, failure)));
        }
        proceed();
        return winner;
    }

    private void step(Runnable change) {
        if (thread.inEventLoop()) {
            change.run();
            proceed();
        } else {
            thread.execute(() -> step(change));
        }
    }

    private void lookedUp(PeerAddress url, List<InetAddress> found, @Nullable Throwable failure) {
        lookupsLeft--;
        if (failure == null) {
            found.forEach(address -> untried.add(new Route(url, address)));
        } else {
            failed(url.toString(), failure);
        }
    }

    private void proceed() {
        if (winner.isDone()) {
            return;
        }
        if (untried.isEmpty()) {
            if (running.isEmpty() && lookupsLeft == 0) {
                log.refused(failures);
                winner.completeExceptionally(lastFailure);
            }
        } else if (running.isEmpty() || allAtOnce) {
            tryNext();
        } else if (!headStartRuns && running.size() < RUNNING_MAX) {
            headStartRuns = true;
            thread.schedule(
                    Background.vital(this::endHeadStart), HEAD_START_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void endHeadStart() {
        headStartRuns = false;
        if (!winner.isDone() && !untried.isEmpty()) {
            tryNext();
        }
    }

    private void tryNext() {
        Route route = untried.remove();
        // The member list and a hosts file may both name an address twice.
        if (!running.containsKey(route)) {
            CompletableFuture<OutgoingConnection> attempt = connect.apply(route);
            running.put(route, attempt);
            attempt.whenComplete((opened, failure) -> step(() -> ended(route, opened, failure)));
        }
        proceed();
    }

    private void ended(Route route, OutgoingConnection opened, @Nullable Throwable failure) {
        running.remove(route);
        if (failure != null) {
            failed(route.toString(), failure);
        } else if (winner.complete(opened)) {
            running.keySet()
                    .forEach(slow -> failures.put(slow.toString(), "slower, or no response"));
            log.accepted(route.toString(), failures);
            List.copyOf(running.values()).forEach(loser -> loser.cancel(false));
        } else {
            opened.close("another address was faster");
        }
    }

    private void failed(String address, Throwable failure) {
        Throwable cause = failure.getCause();
        lastFailure = failure instanceof CompletionException && cause != null ? cause : failure;
        failures.put(
                address,
                lastFailure instanceof TimeoutException
                        ? "no response in time"
                        : String.valueOf(lastFailure.getMessage()));
    }
}
