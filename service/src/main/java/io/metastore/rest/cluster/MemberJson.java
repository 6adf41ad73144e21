package io.metastore.rest.cluster;

import com.fasterxml.jackson.core.JsonGenerator;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.input.Ids;
import java.io.IOException;
import java.util.List;

/** Writes members. */
final class MemberJson {
    private MemberJson() {}

    /** Writes a member as the member list has it. */
    static void write(JsonGenerator json, Member member) throws IOException {
        json.writeStartObject();
        fields(json, member);
        json.writeEndObject();
    }

    private static void fields(JsonGenerator json, Member member) throws IOException {
        json.writeStringField("id", Ids.text(member.getID()));
        // A member has no name before its first start.
        json.writeStringField("name", member.getName());
        texts(json, "peerUrls", member.getPeerURLsList());
        texts(json, "clientUrls", member.getClientURLsList());
        json.writeBooleanField("learner", member.getIsLearner());
    }

    /** Writes a list of members with their states. */
    static void write(JsonGenerator json, String name, List<Member> members, MemberStates states)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (Member member : members) {
            json.writeStartObject();
            fields(json, member);
            states.write(json, member);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void texts(JsonGenerator json, String name, List<String> texts)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }
}
