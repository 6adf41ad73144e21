package io.metastore.cli.etcdctl.cluster;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.Lines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The member list, perhaps after a change.
 *
 * @param message the response, which has the fields {@code header} and {@code members}
 * @param changed what has changed; empty if the list was only read
 */
record MembersAnswer(Message message, ResponseHeader header, List<Member> members, String changed)
        implements Answer {
    @Override
    public void simple(Lines lines) {
        if (!changed.isEmpty()) {
            List.of(changed.split("\n", -1)).forEach(lines::line);
            return;
        }
        members.forEach(member -> lines.line(String.join(", ", cells(member))));
    }

    @Override
    public void fields(Lines lines) {
        if (!changed.isEmpty()) {
            throw Answer.unsupported("fields");
        }
        lines.header(header);
        for (Member member : members) {
            lines.idField("ID", member.getID());
            lines.quotedField("Name", member.getName());
            member.getPeerURLsList().forEach(url -> lines.quotedField("PeerURL", url));
            member.getClientURLsList().forEach(url -> lines.quotedField("ClientURL", url));
            lines.field("IsLearner", member.getIsLearner());
            lines.line("");
        }
    }

    @Override
    public List<List<String>> table() {
        if (!changed.isEmpty()) {
            throw Answer.unsupported("table");
        }
        return rows();
    }

    /** The headings, followed by the members. */
    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner"));
        members.forEach(member -> rows.add(cells(member)));
        return rows;
    }

    private static List<String> cells(Member member) {
        return List.of(
                Long.toHexString(member.getID()),
                member.getName().isEmpty() ? "unstarted" : "started",
                member.getName(),
                String.join(",", member.getPeerURLsList()),
                String.join(",", member.getClientURLsList()),
                Boolean.toString(member.getIsLearner()));
    }

    @Override
    public String json(boolean hex) {
        Map<String, @Nullable Object> fields = GoJson.fields(message);
        if (hex) {
            Map<String, @Nullable Object> shownHeader = GoJson.fields(header);
            shownHeader.put("cluster_id", Long.toHexString(header.getClusterId()));
            shownHeader.put("member_id", Long.toHexString(header.getMemberId()));
            fields.put("header", shownHeader);
            fields.put("members", members.stream().map(MembersAnswer::inHex).toList());
            if (fields.get("member") instanceof Member added) {
                fields.put("member", inHex(added));
            }
        }
        return GoJson.line(fields);
    }

    private static Map<String, @Nullable Object> inHex(Member member) {
        Map<String, @Nullable Object> fields = GoJson.fields(member);
        fields.put("ID", Long.toHexString(member.getID()));
        return fields;
    }
}
