package io.metastore.rest.key;

import com.google.protobuf.ByteString;
import io.metastore.input.JsonInput;
import io.metastore.input.LeaseChoice;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.Parameters;
import io.metastore.rest.key.Condition.Kind;
import java.util.ArrayList;
import java.util.List;

/** Reads requests for one key from the path, parameters, headers and JSON of a call. */
final class KeyCalls {
    private KeyCalls() {}

    /** A put whose body is the value; everything else is in parameters and headers. */
    static PutKey put(Call call) {
        Parameters parameters = call.parameters();
        return new PutKey(
                call.key(),
                ByteString.EMPTY,
                LeaseChoice.of(
                        parameters.number("ttl", LeaseChoice.NO_TTL),
                        parameters.text("lease"),
                        parameters.flag("keepLease")),
                EntityTags.conditions(call),
                parameters.flag("prevKv"));
    }

    /** A put in JSON. Parameters mean the same as fields of the body. */
    static PutKey put(Call call, JsonInput body) {
        PutKey outside = put(call);
        LeaseChoice inside =
                LeaseChoice.of(
                        body.number("ttl", LeaseChoice.NO_TTL),
                        body.text("lease"),
                        body.flag("keepLease"));
        PutKey put =
                new PutKey(
                        outside.key(),
                        body.requiredBytes("value"),
                        outside.lease().or(inside),
                        conditions(outside.conditions(), body),
                        outside.prevKv() | body.flag("prevKv"));
        body.end();
        return put;
    }

    private static List<Condition> conditions(List<Condition> inHeaders, JsonInput body) {
        List<Condition> conditions = new ArrayList<>(inHeaders);
        if (body.has("ifRevision")) {
            conditions.add(new Condition(Kind.MOD_REVISION_IS, body.number("ifRevision", 0)));
        }
        if (body.has("ifVersion")) {
            conditions.add(new Condition(Kind.VERSION_IS, body.number("ifVersion", 0)));
        }
        return conditions;
    }

    static DeleteKey delete(Call call) {
        return new DeleteKey(
                call.key(), EntityTags.conditions(call), call.parameters().flag("prevKv"));
    }
}
