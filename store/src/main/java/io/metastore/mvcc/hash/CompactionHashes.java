package io.metastore.mvcc.hash;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The hashes computed by the most recent compactions. Any thread. */
final class CompactionHashes {
    /** The same number as in etcd. */
    static final int HASHES_MAX = 10;

    private List<CompactionHash> newestFirst = List.of();

    synchronized void add(CompactionHash hash) {
        List<CompactionHash> next = new ArrayList<>(newestFirst);
        next.removeIf(other -> other.revision() == hash.revision());
        next.add(hash);
        next.sort(Comparator.comparingLong(CompactionHash::revision).reversed());
        newestFirst = List.copyOf(next.subList(0, Math.min(HASHES_MAX, next.size())));
    }

    synchronized @Nullable CompactionHash at(long revision) {
        for (CompactionHash hash : newestFirst) {
            if (hash.revision() == revision) {
                return hash;
            }
        }
        return null;
    }

    synchronized List<StoreHash> comparedNewestFirst() {
        return newestFirst.stream().map(CompactionHash::compared).toList();
    }
}
