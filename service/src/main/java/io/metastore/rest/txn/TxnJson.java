package io.metastore.rest.txn;

import com.fasterxml.jackson.core.JsonGenerator;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.message.GapMarks;
import io.metastore.rest.json.EntryJson;
import java.io.IOException;
import java.util.List;

/** Writes the responses of a txn. */
record TxnJson(EntryJson entries) {
    /** Stands for {@link GapMarks#MARK}. JSON escapes this character everywhere else. */
    static final String GAP = "\0";

    /** Writes whether the compares were true, and the response to each operation. */
    void write(JsonGenerator json, TxnResponse response) throws IOException {
        json.writeStartObject();
        fields(json, response);
        json.writeEndObject();
    }

    private void fields(JsonGenerator json, TxnResponse response) throws IOException {
        json.writeBooleanField("succeeded", response.getSucceeded());
        responses(json, "responses", response.getResponsesList());
    }

    void responses(JsonGenerator json, String name, List<ResponseOp> responses) throws IOException {
        json.writeArrayFieldStart(name);
        for (ResponseOp response : responses) {
            json.writeStartObject();
            switch (response.getResponseCase()) {
                case RESPONSE_RANGE -> get(json, response.getResponseRange());
                case RESPONSE_PUT -> put(json, response.getResponsePut());
                case RESPONSE_DELETE_RANGE -> delete(json, response.getResponseDeleteRange());
                case RESPONSE_TXN -> {
                    json.writeStringField("op", "txn");
                    fields(json, response.getResponseTxn());
                }
                case RESPONSE_NOT_SET -> throw new IllegalStateException("empty response");
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void get(JsonGenerator json, RangeResponse response) throws IOException {
        json.writeStringField("op", "get");
        json.writeNumberField("count", response.getCount());
        json.writeBooleanField("more", response.getMore());
        entries(json, "items", response.getKvsList());
    }

    private void put(JsonGenerator json, PutResponse response) throws IOException {
        json.writeStringField("op", "put");
        if (response.hasPrevKv()) {
            json.writeFieldName("prev");
            entries.write(json, response.getPrevKv());
        }
    }

    private void delete(JsonGenerator json, DeleteRangeResponse response) throws IOException {
        json.writeStringField("op", "delete");
        json.writeNumberField("deleted", response.getDeleted());
        if (response.getPrevKvsCount() > 0) {
            entries(json, "prev", response.getPrevKvsList());
        }
    }

    private void entries(JsonGenerator json, String name, List<KeyValue> list) throws IOException {
        json.writeArrayFieldStart(name);
        for (KeyValue entry : list) {
            if (entry.equals(GapMarks.MARK)) {
                json.writeRawValue(GAP);
            } else {
                entries.write(json, entry);
            }
        }
        json.writeEndArray();
    }
}
