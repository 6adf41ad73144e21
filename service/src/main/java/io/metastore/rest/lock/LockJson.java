package io.metastore.rest.lock;

import com.fasterxml.jackson.core.JsonGenerator;
import io.metastore.input.Ids;
import io.metastore.node.lock.ListedLock;
import io.metastore.node.lock.LockPage;
import io.metastore.rest.exchange.ContinueToken;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.BytesFormat;
import java.io.IOException;

/** Writes locks and their queues. */
final class LockJson {

    private LockJson() {}

    static Reply page(LockPage page) {
        return JsonReply.object(page.revision(), size(page), json -> write(json, page));
    }

    private static long size(LockPage page) {
        return page.locks().stream()
                .flatMap(lock -> lock.queue().stream())
                .mapToLong(entry -> entry.key().size())
                .sum();
    }

    private static void write(JsonGenerator json, LockPage page) throws IOException {
        json.writeArrayFieldStart("items");
        for (ListedLock lock : page.locks()) {
            json.writeStartObject();
            BytesFormat.TEXT.write(json, "name", lock.name());
            json.writeArrayFieldStart("queue");
            for (ListedLock.Entry entry : lock.queue()) {
                json.writeStartObject();
                BytesFormat.TEXT.write(json, "key", entry.key());
                json.writeStringField("lease", Ids.text(entry.lease()));
                json.writeNumberField("createRevision", entry.createRevision());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeBooleanField("more", lock.more());
            json.writeEndObject();
        }
        json.writeEndArray();
        if (page.restricted()) {
            json.writeBooleanField("restricted", true);
        }
        if (page.next() != null) {
            json.writeStringField("continue", ContinueToken.text(page.next()));
        }
    }
}
