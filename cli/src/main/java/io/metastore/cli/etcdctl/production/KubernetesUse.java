package io.metastore.cli.etcdctl.production;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.cli.command.Invocation;
import java.util.stream.Stream;

/** Whether a Kubernetes API server keeps its objects in the cluster, as far as the keys show. */
enum KubernetesUse {
    NONE,
    /** It compacts the history, or is too new to have begun. */
    COMPACTING,
    NOT_COMPACTING;

    /** An API server writes this key at each compaction, whatever its prefix is. */
    private static final String COMPACTION_KEY = "compact_rev_key";

    /** The first compaction comes after some minutes, so a short history proves nothing. */
    private static final long NEW_REVISIONS_MAX = 10_000;

    /** Reads no values, and needs no leader. */
    static KubernetesUse of(Invocation call) {
        RangeResponse compaction = count(call, COMPACTION_KEY);
        if (compaction.getCount() > 0) {
            return COMPACTING;
        }
        if (Stream.of("/registry", "/kubernetes.io")
                .allMatch(
                        prefix ->
                                count(call, prefix + "/namespaces/kube-system").getCount() == 0)) {
            return NONE;
        }
        return compaction.getHeader().getRevision() <= NEW_REVISIONS_MAX
                ? COMPACTING
                : NOT_COMPACTING;
    }

    private static RangeResponse count(Invocation call, String key) {
        var request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
        return call.kv().range(request.setCountOnly(true).setSerializable(true).build());
    }

    boolean isPresent() {
        return this != NONE;
    }
}
