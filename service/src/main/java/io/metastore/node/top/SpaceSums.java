package io.metastore.node.top;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.PrefixSpace;
import io.metastore.api.admin.Space;
import io.metastore.api.admin.SpaceResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.VersionScan;
import io.metastore.node.traffic.HeavyHitters;
import io.metastore.node.traffic.Prefixes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The space that the groups below a prefix take, as far as it has been read. One thread at a time.
 */
final class SpaceSums {
    private static final int PREFIXES_MAX = 8192;

    private final ByteString prefix;
    private final VersionScan scan;
    private final long[] total = new long[4];
    private final HeavyHitters<ByteString> groups =
            new HeavyHitters<>(PREFIXES_MAX, Prefixes::detached);

    SpaceSums(ByteString prefix) {
        this.prefix = prefix;
        this.scan = new VersionScan(prefix);
    }

    /** Reads a little more. Returns whether that was the end. */
    boolean step(ReadTxn txn) {
        scan.step(txn, this::add);
        return scan.isFinished();
    }

    private void add(KeyValue version, boolean live) {
        long bytes = (long) version.getKey().size() + version.getValue().size();
        long[] figures = live ? new long[] {1, bytes, 0, 0} : new long[] {0, 0, 1, bytes};
        for (int i = 0; i < total.length; i++) {
            total[i] += figures[i];
        }
        groups.add(Prefixes.of(version.getKey(), prefix.size()), figures);
    }

    /** With as many prefixes as anybody may ask for. */
    SpaceResponse result() {
        List<PrefixSpace> rows = new ArrayList<>();
        groups.forEach((name, sums) -> rows.add(row(name, sums)));
        rows.sort(Comparator.comparingLong(SpaceSums::bytes).reversed());
        return SpaceResponse.newBuilder()
                .setComplete(scan.isFinished())
                .setRevision(scan.revision())
                .setReadBytes(scan.readBytes())
                .setTotal(space(total))
                .addAllPrefixes(rows.subList(0, Math.min(rows.size(), TopLimits.ROWS_MAX)))
                .setCut(rows.size() > TopLimits.ROWS_MAX)
                .setApproximate(groups.isApproximate() || scan.isOvertaken())
                .build();
    }

    private static PrefixSpace row(ByteString name, long[] sums) {
        return PrefixSpace.newBuilder().setPrefix(name).setSpace(space(sums)).build();
    }

    private static long bytes(PrefixSpace row) {
        return row.getSpace().getLiveBytes() + row.getSpace().getHistoryBytes();
    }

    private static Space space(long[] sums) {
        return Space.newBuilder()
                .setKeys(sums[0])
                .setLiveBytes(sums[1])
                .setVersions(sums[2])
                .setHistoryBytes(sums[3])
                .build();
    }
}
