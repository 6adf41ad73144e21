package io.metastore.cli.bench;

import io.metastore.cli.bench.load.KeyOrder;
import io.metastore.cli.bench.load.KeyPreloader;
import io.metastore.cli.bench.load.Keys;
import io.metastore.cli.bench.load.KvLoad;
import io.metastore.cli.bench.load.LeaseKeepAliveLoad;
import io.metastore.cli.bench.load.LockLoad;
import io.metastore.cli.bench.load.MixedLoad;
import io.metastore.cli.bench.load.Values;
import io.metastore.cli.bench.load.WatchLoad;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.Workload;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolUsageException;
import java.util.concurrent.ThreadLocalRandom;

/** Checks the flags of each kind of load, before anything connects. */
final class Loads {
    private static final int KEY_BYTES_MAX = 4096;
    private static final int WATCHERS_MAX = 1_000_000;

    private final Arguments flags;
    private final ToolContext context;

    Loads(Arguments flags, ToolContext context) {
        this.flags = flags;
        this.context = context;
    }

    /** A load that only lacks its connections. */
    @FunctionalInterface
    interface Plan {
        Workload on(LoadContext connected);
    }

    Plan put() {
        Keys keys = keys("key-space");
        KeyOrder order = order(1);
        Values values = values(0);
        return connected -> KvLoad.put(connected, keys, order, values);
    }

    Plan range() {
        int keysEach = neighbours("range-keys");
        long limit = flags.number("limit", 0, Long.MAX_VALUE);
        Keys keys = keys("key-space");
        KeyOrder order = order(keysEach);
        Values values = values(0);
        var reading = new KvLoad.Reading(keysEach, limit, flags.isOn("serializable"));
        return connected -> {
            var preloader = new KeyPreloader(connected, keys, values, context.progress("keys"));
            return KvLoad.range(connected, keys, order, reading, preloader);
        };
    }

    Plan txn() {
        Keys keys = keys("key-space");
        int ops = neighbours("ops");
        KeyOrder order = order(ops);
        Values values = values(0);
        return connected -> KvLoad.txn(connected, keys, order, values, ops);
    }

    Plan mixed() {
        Keys keys = keys("key-space");
        KeyOrder order = order(1);
        Values values = values(0);
        int percent = (int) flags.number("reads", 0, MixedLoad.PERCENT);
        var reading = new KvLoad.Reading(1, 0, flags.isOn("serializable"));
        return connected -> {
            var preloader = new KeyPreloader(connected, keys, values, context.progress("keys"));
            var reads = KvLoad.range(connected, keys, order, reading, preloader);
            var writes = KvLoad.put(connected, keys, order, values);
            return new MixedLoad(connected, percent, reads, writes);
        };
    }

    Plan watch() {
        Keys keys = keys("watched-keys");
        int watchers = (int) flags.number("watchers", 1, WATCHERS_MAX);
        int streams = flags.isGiven("streams") ? flags.atLeast("streams", 1) : 0;
        Values values = values(WatchLoad.STAMP_BYTES);
        // Does not depend on the seed, so that events of other runs are not mistaken for those of
        // this one.
        long run = ThreadLocalRandom.current().nextLong();
        return connected -> {
            int wanted = streams == 0 ? connected.connections().size() : streams;
            var watching = new WatchLoad.Watching(watchers, Math.min(wanted, watchers));
            return new WatchLoad(connected, keys, values, watching, run);
        };
    }

    Plan leaseKeepAlive() {
        long seconds = flags.number("ttl", 1, Long.MAX_VALUE);
        return connected -> new LeaseKeepAliveLoad(connected, seconds);
    }

    Plan lock() {
        int locks = flags.atLeast("locks", 1);
        long seconds = flags.number("ttl", 1, Long.MAX_VALUE);
        return connected -> new LockLoad(connected, flags.text("prefix"), locks, seconds);
    }

    /**
     * @param flag has the number of keys
     */
    private Keys keys(String flag) {
        long count = flags.number(flag, 1, Long.MAX_VALUE);
        int size = (int) flags.number("key-size", 0, KEY_BYTES_MAX);
        if (!Keys.fits(size, count)) {
            throw new ToolUsageException(
                    "--key-size must be at least %d for the number of keys in --%s, not %d"
                            .formatted(Keys.digits(count), flag, size));
        }
        return new Keys(flags.text("prefix"), size, count);
    }

    /** The size of a group of adjacent keys. */
    private int neighbours(String flag) {
        int count = flags.atLeast(flag, 1);
        long keys = flags.number("key-space", 1, Long.MAX_VALUE);
        if (count > keys) {
            throw new ToolUsageException(
                    "--%s must be at most %d, not %d: that is the number of keys (--key-space)"
                            .formatted(flag, keys, count));
        }
        return count;
    }

    private KeyOrder order(int neighbours) {
        return new KeyOrder(flags.number("key-space") - neighbours + 1, flags.isOn("sequential"));
    }

    private Values values(int bytesMin) {
        return new Values(flags.atLeast("value-size", bytesMin), flags.number("seed"));
    }
}
