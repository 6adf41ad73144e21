package io.metastore.member;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.engine.WriteBatch;

/** Changes the member list of a state directly, for tests in other packages. */
public final class StoredMembers {
    private StoredMembers() {}

    public static void add(WriteBatch batch, long id, boolean learner) {
        MemberRows.put(batch, Member.newBuilder().setID(id).setIsLearner(learner).build());
    }

    public static void remove(WriteBatch batch, long id) {
        MemberRows.remove(batch, id);
    }
}
