package io.metastore.member;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.command.ClusterBootstrap;
import io.metastore.command.LastReplacement;
import io.metastore.command.MemberPublication;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The members in the applied state, in ascending order of their ids. Only the apply thread changes
 * them.
 */
public final class MemberStore {
    private static final byte[] CLUSTER_ID = "cluster-id".getBytes(StandardCharsets.US_ASCII);

    private final Engine engine;

    public MemberStore(Engine engine) {
        this.engine = engine;
    }

    /** Stores the initial members of the cluster. Does nothing if this has already been done. */
    public ClusterBootstrap bootstrap(WriteBatch batch, ClusterBootstrap bootstrap) {
        if (batch.get(Keyspace.META, CLUSTER_ID) == null) {
            byte[] id = ByteBuffer.allocate(Long.BYTES).putLong(bootstrap.getClusterId()).array();
            batch.put(Keyspace.META, CLUSTER_ID, id);
            bootstrap.getMembersList().forEach(member -> MemberRows.put(batch, member));
        }
        return bootstrap;
    }

    /**
     * Stores the name and the client URLs of a member. Does nothing if the member does not exist.
     */
    public MemberPublication publish(WriteBatch batch, MemberPublication publication) {
        Member member = MemberRows.find(batch, publication.getId());
        if (member != null) {
            MemberRows.put(
                    batch,
                    member.toBuilder()
                            .setName(publication.getName())
                            .clearClientURLs()
                            .addAllClientURLs(publication.getClientUrlsList())
                            .build());
        }
        return publication;
    }

    /** The members in the newest committed state. */
    public List<Member> members() {
        return MemberRows.all(engine);
    }

    /** The last automatic repair. All fields are 0 if there was none. */
    public LastReplacement lastReplacement() {
        return MemberRows.lastReplacement(engine);
    }

    /** The cluster id in a state; 0 if the initial members have not been stored yet. */
    public static long clusterId(View view) {
        byte[] row = view.get(Keyspace.META, CLUSTER_ID);
        return row == null ? 0 : ByteBuffer.wrap(row).getLong();
    }

    /** Returns the members, and whether the member {@code id} was removed, from the same state. */
    public MemberView view(long id) {
        try (Snapshot snapshot = engine.snapshot()) {
            return new MemberView(MemberRows.all(snapshot), MemberRows.isRemoved(snapshot, id));
        }
    }
}
