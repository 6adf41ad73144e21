package io.metastore.cli.tool.cluster;

import io.metastore.api.admin.VersionResponse;
import io.metastore.api.etcdserverpb.HashKVResponse;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.StatusResponse;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts responses to the JSON objects that etcdctl prints: same keys, default values omitted.
 */
final class AnswerFields {
    private AnswerFields() {}

    static Map<String, Object> header(ResponseHeader header) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("cluster_id", unsigned(header.getClusterId()));
        fields.put("member_id", unsigned(header.getMemberId()));
        put(fields, "revision", header.getRevision());
        put(fields, "raft_term", header.getRaftTerm());
        return fields;
    }

    /** The fields of a member list. Callers may add more. */
    static Map<String, Object> members(ResponseHeader header, List<Member> members) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("header", header(header));
        fields.put("members", members.stream().map(AnswerFields::member).toList());
        return fields;
    }

    static Map<String, Object> member(Member member) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("ID", unsigned(member.getID()));
        if (!member.getName().isEmpty()) {
            fields.put("name", member.getName());
        }
        fields.put("peerURLs", member.getPeerURLsList());
        if (member.getClientURLsCount() > 0) {
            fields.put("clientURLs", member.getClientURLsList());
        }
        if (member.getIsLearner()) {
            fields.put("isLearner", true);
        }
        return fields;
    }

    static Map<String, Object> status(StatusResponse status) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("header", header(status.getHeader()));
        fields.put("version", status.getVersion());
        put(fields, "dbSize", status.getDbSize());
        if (status.getLeader() != 0) {
            fields.put("leader", unsigned(status.getLeader()));
        }
        put(fields, "raftIndex", status.getRaftIndex());
        put(fields, "raftTerm", status.getRaftTerm());
        put(fields, "raftAppliedIndex", status.getRaftAppliedIndex());
        if (status.getErrorsCount() > 0) {
            fields.put("errors", List.copyOf(status.getErrorsList()));
        }
        put(fields, "dbSizeInUse", status.getDbSizeInUse());
        if (status.getIsLearner()) {
            fields.put("isLearner", true);
        }
        fields.put("storageVersion", status.getStorageVersion());
        put(fields, "dbSizeQuota", status.getDbSizeQuota());
        return fields;
    }

    /** Etcdctl has no such object, so zeros are not omitted. */
    static Map<String, Object> version(VersionResponse version) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("version", version.getProgram().getVersion());
        fields.put("commit", version.getProgram().getCommit());
        fields.put("highestLevel", version.getProgram().getHighestLevel());
        fields.put("level", version.getLevel());
        return fields;
    }

    static Map<String, Object> hash(HashKVResponse hash) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("header", header(hash.getHeader()));
        fields.put("hash", Integer.toUnsignedLong(hash.getHash()));
        put(fields, "compact_revision", hash.getCompactRevision());
        put(fields, "hash_revision", hash.getHashRevision());
        return fields;
    }

    /** The response of a member with its endpoint. */
    static Map<String, Object> of(String endpoint, String name, Map<String, Object> answer) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("Endpoint", endpoint);
        fields.put(name, answer);
        return fields;
    }

    private static void put(Map<String, Object> fields, String name, long value) {
        if (value != 0) {
            fields.put(name, value);
        }
    }

    private static BigInteger unsigned(long value) {
        return new BigInteger(Long.toUnsignedString(value));
    }
}
