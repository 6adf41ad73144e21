package io.metastore.member;

import io.metastore.api.etcdserverpb.Member;
import java.util.List;

/**
 * The member list in one state, and whether a given member was removed.
 *
 * @param members all members in ascending order of their ids
 * @param removed whether the given member was removed
 */
public record MemberView(List<Member> members, boolean removed) {
    public MemberView {
        members = List.copyOf(members);
    }
}
