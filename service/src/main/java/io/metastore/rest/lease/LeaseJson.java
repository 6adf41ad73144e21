package io.metastore.rest.lease;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.metastore.input.Ids;
import io.metastore.node.lease.LeasePage;
import io.metastore.node.lease.ListedLease;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.BytesFormat;
import java.io.IOException;
import java.util.List;

/** Writes leases. */
final class LeaseJson {

    private LeaseJson() {}

    /**
     * A page of leases.
     *
     * @param keys whether the client asked for keys
     */
    static Reply page(LeasePage page, boolean keys) {
        return JsonReply.object(page.revision(), size(page), json -> write(json, page, keys));
    }

    private static long size(LeasePage page) {
        return page.leases().stream()
                .flatMap(lease -> lease.keys().stream())
                .mapToLong(ByteString::size)
                .sum();
    }

    private static void write(JsonGenerator json, LeasePage page, boolean keys) throws IOException {
        json.writeArrayFieldStart("items");
        for (ListedLease listed : page.leases()) {
            json.writeStartObject();
            times(json, listed.id(), listed.remainingSeconds(), listed.ttlSeconds());
            if (keys) {
                keys(json, listed.keys());
                json.writeBooleanField("moreKeys", listed.more());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        if (page.restricted()) {
            json.writeBooleanField("restricted", true);
        }
        if (page.next() != 0) {
            json.writeStringField("continue", Ids.text(page.next()));
        }
    }

    /** One lease with all its keys, if the client asked for them. */
    static Reply details(LeaseTimeToLiveResponse lease, boolean keys) {
        return JsonReply.object(
                lease.getHeader().getRevision(),
                lease.getSerializedSize(),
                json -> {
                    times(json, lease.getID(), lease.getTTL(), lease.getGrantedTTL());
                    if (keys) {
                        keys(json, lease.getKeysList());
                    }
                });
    }

    private static void times(
            JsonGenerator json, long id, long remainingSeconds, long grantedSeconds)
            throws IOException {
        json.writeStringField("id", Ids.text(id));
        json.writeNumberField("ttl", remainingSeconds);
        json.writeNumberField("grantedTtl", grantedSeconds);
    }

    private static void keys(JsonGenerator json, List<ByteString> keys) throws IOException {
        json.writeArrayFieldStart("keys");
        for (ByteString key : keys) {
            json.writeStartObject();
            BytesFormat.TEXT.write(json, "key", key);
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
