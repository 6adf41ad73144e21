package io.metastore.cli.tool.standby;

import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.tenant.ListRepeatableWritesResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantLoad;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.pool.Addresses;
import io.metastore.cli.tool.pool.Pool;
import io.metastore.copy.Host;
import io.metastore.copy.feed.FeedBreak;
import io.metastore.copy.follower.LastChanges;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Hands the clients of a tenant over before its writes: the address moves while the target holds
 * requests back, the source sends its clients away, and only then it yields.
 */
final class MoveFence implements Fence {
    /** Requests may have to wait for a rate. */
    private static final long DRAIN_MILLIS_MAX = 4000;

    /** After this time, connections without requests have only streams over plain HTTP. */
    private static final long STREAMS_MILLIS = 1000;

    private static final long POLL_MILLIS = 5;
    private static final long KNOCK_MILLIS = 100;

    private final Pool pool;
    private final Addresses addresses;
    private final TenantAt source;
    private final TenantAt target;
    private final ModeFence modes;
    private final Host host;
    private final Duration addressTimeout;
    private long nextWrite;
    private long waitedMillis;
    private long closedMillis;

    MoveFence(
            Pool pool,
            Addresses addresses,
            TenantAt source,
            TenantAt target,
            ModeFence modes,
            Duration addressTimeout) {
        this.pool = pool;
        this.addresses = addresses;
        this.source = source;
        this.target = target;
        this.modes = modes;
        this.addressTimeout = addressTimeout;
        host = modes.sites().source().host();
    }

    @Override
    public List<String> plan() {
        return modes.plan();
    }

    @Override
    public boolean isAnnounced() {
        return false;
    }

    @Override
    public boolean isClosed() {
        return modes.isClosed();
    }

    @Override
    public long waitedNanos() {
        return TimeUnit.MILLISECONDS.toNanos(waitedMillis);
    }

    /** The time since the source began to send its clients away; 0 if it has not. */
    long pausedMillis() {
        return closedMillis == 0 ? 0 : host.steadyMillis() - closedMillis;
    }

    @Override
    public void prepare(LastChanges copy, Runnable check) throws FeedBreak, IOException {
        // A failed attempt may not have delivered them.
        nextWrite = 0;
        copyRepeatableWrites(copy);
        TenantInfo seen = target.read();
        if (requireOwn(source.read(), seen).getPlace() == TenantPlace.LEAVING) {
            point(seen);
            return;
        }
        var unused = target.place(seen, TenantPlace.ARRIVING, seen.getGeneration(), source.cluster);
        long begunMillis = host.steadyMillis();
        long earlierMillis = waitedMillis;
        point(seen);
        for (String name : seen.getSettings().getHosts().getValuesList()) {
            for (String obstacle = target.knock(pool, name);
                    ;
                    obstacle = target.knock(pool, name)) {
                waitedMillis = earlierMillis + host.steadyMillis() - begunMillis;
                if (obstacle.isEmpty()) {
                    break;
                }
                if (waitedMillis > addressTimeout.toMillis()) {
                    throw new Switch.GivenUp(
                            "--address-timeout has passed, and %s does not lead to the cluster %s: %s"
                                    .formatted(name, target.cluster, obstacle));
                }
                host.sleep(KNOCK_MILLIS);
                copy.catchUp(check);
            }
        }
    }

    private void point(TenantInfo tenant) {
        try {
            if (!addresses.point(
                    tenant.getName(),
                    tenant.getSettings().getHosts().getValuesList(),
                    target.cluster)) {
                throw new Switch.GivenUp("HAProxy is not running, or has another socket");
            }
        } catch (ToolFailure e) {
            throw new Switch.GivenUp(String.valueOf(e.getMessage()));
        }
    }

    private TenantInfo requireOwn(TenantInfo original, TenantInfo copy) {
        if (original.getGeneration() >= copy.getGeneration()
                || original.getClusterId() != copy.getClusterId()) {
            throw new Switch.GivenUp("another command has aborted it, or has restored the tenant");
        }
        if (original.getPlace() != TenantPlace.HERE
                && !original.getOtherCluster().equals(target.cluster)) {
            throw new Switch.GivenUp(
                    "another command moves the tenant to " + original.getOtherCluster());
        }
        return original;
    }

    @Override
    public void close() {
        TenantInfo copy = target.read();
        TenantInfo seen = requireOwn(source.read(), copy);
        long begunMillis = host.steadyMillis();
        closedMillis = closedMillis == 0 ? begunMillis : closedMillis;
        TenantInfo leaving =
                source.place(seen, TenantPlace.LEAVING, seen.getGeneration(), target.cluster);
        if (!leaving.getSettings().equals(copy.getSettings())) {
            if (!leaving.getSettings().getHosts().equals(copy.getSettings().getHosts())) {
                throw new Switch.GivenUp(
                        "the host names of the tenant have been changed meanwhile");
            }
            target.set(leaving.getSettings());
        }
        while (!isDrained(source.read().getLoad(), host.steadyMillis() - begunMillis)) {
            host.sleep(POLL_MILLIS);
        }
        modes.close();
    }

    private static boolean isDrained(TenantLoad load, long millis) {
        return (load.getRequests() == 0 && (load.getConnections() == 0 || millis > STREAMS_MILLIS))
                || millis > DRAIN_MILLIS_MAX;
    }

    @Override
    public StandbyStatusResponse awaitEnd(LastChanges copy, Runnable check)
            throws FeedBreak, IOException {
        copyRepeatableWrites(copy);
        return modes.awaitEnd(copy, check);
    }

    private void copyRepeatableWrites(LastChanges copy) {
        ListRepeatableWritesResponse page;
        do {
            page = source.repeatableWrites(nextWrite);
            copy.remember(page.getWritesList());
            nextWrite = page.getNext();
        } while (page.getMore());
    }

    /** The command goes on with the places and the address. */
    @Override
    public void open(Runnable cancel) {
        modes.open(cancel);
    }
}
