package io.metastore.undo.plan;

import com.google.protobuf.ByteString;
import io.metastore.api.RangeEnds;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.mvccpb.KeyValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps two services of Kubernetes from getting one address. A new service could take it between
 * the check and the write, so a transaction with services fails if any service has been written
 * since the check. Used for one transaction at a time.
 */
final class AddressGuard {
    /** By folder of services, the revision up to which its changes are known. */
    private final Map<ByteString, Long> known = new HashMap<>();

    /**
     * @param checked a revision that is not later than the check of these folders
     */
    public AddressGuard(Set<String> folders, long checked) {
        folders.forEach(folder -> known.put(ByteString.copyFromUtf8(folder), checked));
    }

    /** The folders that a transaction with these keys must compare. */
    public List<ByteString> foldersOf(List<ByteString> keys) {
        return known.keySet().stream()
                .filter(folder -> keys.stream().anyMatch(key -> key.startsWith(folder)))
                .toList();
    }

    /** Appends a compare for each of those folders, and a read to the branch for failure. */
    public TxnRequest protect(TxnRequest txn, List<ByteString> keys) {
        TxnRequest.Builder guarded = txn.toBuilder();
        for (ByteString folder : foldersOf(keys)) {
            long firstUnknown = known.getOrDefault(folder, 0L) + 1;
            guarded.addCompareBuilder()
                    .setKey(folder)
                    .setRangeEnd(RangeEnds.ofPrefix(folder))
                    .setTarget(Compare.CompareTarget.MOD)
                    .setResult(Compare.CompareResult.LESS)
                    .setModRevision(firstUnknown);
            guarded.addFailureBuilder()
                    .getRequestRangeBuilder()
                    .setKey(folder)
                    .setRangeEnd(RangeEnds.ofPrefix(folder))
                    .setMinModRevision(firstUnknown)
                    .setKeysOnly(true)
                    .setLimit(1);
        }
        return guarded.build();
    }

    /** Keeps the writes of a successful transaction from failing the next one. */
    public void advance(TxnResponse succeeded, List<ByteString> keys) {
        foldersOf(keys).forEach(folder -> known.put(folder, succeeded.getHeader().getRevision()));
    }

    /** The key of a service that has made a transaction fail, if that was the cause. */
    public Optional<ByteString> changedService(TxnResponse failed, List<ByteString> keys) {
        int count = failed.getResponsesCount();
        return failed.getResponsesList().subList(count - foldersOf(keys).size(), count).stream()
                .flatMap(read -> read.getResponseRange().getKvsList().stream())
                .map(KeyValue::getKey)
                .findFirst();
    }
}
