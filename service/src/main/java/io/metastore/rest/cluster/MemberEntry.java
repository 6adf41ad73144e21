package io.metastore.rest.cluster;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.input.Ids;
import java.util.List;

/**
 * A member as the member list has it.
 *
 * @param name empty before its first start
 */
public record MemberEntry(
        String id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
    static MemberEntry of(Member member) {
        return new MemberEntry(
                Ids.text(member.getID()),
                member.getName(),
                member.getPeerURLsList(),
                member.getClientURLsList(),
                member.getIsLearner());
    }
}
