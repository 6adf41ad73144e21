package io.metastore.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.metastore.api.etcdserverpb.Member;
import java.io.IOException;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Encodes members as etcd stores them: as JSON with unsigned ids. */
final class MemberJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    private MemberJson() {}

    static byte[] member(Member member) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", id(member));
        fields.put("peerURLs", member.getPeerURLsList());
        if (member.getIsLearner()) {
            fields.put("isLearner", true);
        }
        if (!member.getName().isEmpty()) {
            fields.put("name", member.getName());
        }
        if (member.getClientURLsCount() > 0) {
            fields.put("clientURLs", member.getClientURLsList());
        }
        return bytes(fields);
    }

    /**
     * Reads the name, the role and the peer URLs. Empty for a damaged row, which no restore needs.
     */
    static Optional<Member> parse(byte[] json) {
        try {
            JsonNode fields = JSON.readTree(json);
            var member =
                    Member.newBuilder()
                            .setName(fields.path("name").asText())
                            .setIsLearner(fields.path("isLearner").asBoolean());
            fields.path("peerURLs").forEach(url -> member.addPeerURLs(url.asText()));
            return Optional.of(member.build());
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    /** Encodes the voters and the learners. */
    static byte[] confState(List<Member> members) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("voters", ids(members, false));
        List<BigInteger> learners = ids(members, true);
        if (!learners.isEmpty()) {
            fields.put("learners", learners);
        }
        fields.put("auto_leave", false);
        return bytes(fields);
    }

    private static List<BigInteger> ids(List<Member> members, boolean learners) {
        return members.stream()
                .filter(member -> member.getIsLearner() == learners)
                .map(MemberJson::id)
                .toList();
    }

    private static BigInteger id(Member member) {
        return new BigInteger(Long.toUnsignedString(member.getID()));
    }

    private static byte[] bytes(Map<String, Object> fields) {
        try {
            return JSON.writeValueAsBytes(fields);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("no JSON form of " + fields, e);
        }
    }
}
