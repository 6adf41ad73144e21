package io.metastore.node.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes a request for the audit log. It only shows known fields, never values or passwords. */
final class AuditedRequest {
    /** The keys of a txn that are named; the others are only counted. */
    private static final int KEYS_MAX = 20;

    private static final String SUFFIX = "Request";

    private static final Set<String> SHOWN =
            Set.of(
                    "key",
                    "range_end",
                    "lease",
                    "revision",
                    "physical",
                    "ID",
                    "TTL",
                    "peerURLs",
                    "isLearner",
                    "targetID",
                    "action",
                    "memberID",
                    "alarm",
                    "log_level",
                    "duration_millis",
                    "name",
                    "index",
                    "prefix",
                    "field",
                    "user",
                    "role",
                    "perm",
                    "permType");

    private AuditedRequest() {}

    static Map<String, Object> describe(Message request) {
        Map<String, Object> line = new LinkedHashMap<>();
        String type = request.getDescriptorForType().getName();
        line.put(
                "request",
                type.endsWith(SUFFIX) ? type.substring(0, type.length() - SUFFIX.length()) : type);
        if (request instanceof TxnRequest txn) {
            List<String> keys = new ArrayList<>();
            addKeys(txn, keys);
            line.put("keys", keys.size() <= KEYS_MAX ? keys : keys.subList(0, KEYS_MAX));
            if (keys.size() > KEYS_MAX) {
                line.put("more_keys", keys.size() - KEYS_MAX);
            }
        } else {
            addFields(request, line);
        }
        return line;
    }

    private static void addFields(Message message, Map<String, Object> line) {
        message.getAllFields()
                .forEach(
                        (field, value) -> {
                            if (!SHOWN.contains(field.getName())) {
                                return;
                            }
                            if (value instanceof Message part) {
                                addFields(part, line);
                            } else {
                                line.put(label(field), shown(field, value));
                            }
                        });
    }

    /** The label {@code user} belongs to the sender of the request. */
    private static String label(FieldDescriptor field) {
        return field.getName().equals("user") ? "name" : field.getName();
    }

    private static Object shown(FieldDescriptor field, Object value) {
        if (value instanceof ByteString bytes) {
            return text(bytes);
        }
        boolean id =
                value instanceof Long
                        && field.getName().toUpperCase(java.util.Locale.ROOT).endsWith("ID");
        if (id || field.getName().equals("lease")) {
            return Long.toHexString((Long) value);
        }
        return value instanceof Number || value instanceof Boolean || value instanceof List
                ? value
                : String.valueOf(value);
    }

    private static void addKeys(TxnRequest txn, List<String> keys) {
        for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
            for (RequestOp operation : branch) {
                String key = key(operation);
                if (key != null) {
                    keys.add(key);
                }
                if (operation.hasRequestTxn()) {
                    addKeys(operation.getRequestTxn(), keys);
                }
            }
        }
    }

    private static @Nullable String key(RequestOp operation) {
        return switch (operation.getRequestCase()) {
            case REQUEST_PUT -> "put " + text(operation.getRequestPut().getKey());
            case REQUEST_DELETE_RANGE -> {
                var deletion = operation.getRequestDeleteRange();
                yield "delete "
                        + text(deletion.getKey())
                        + (deletion.getRangeEnd().isEmpty()
                                ? ""
                                : " to " + text(deletion.getRangeEnd()));
            }
            default -> null;
        };
    }

    /** Readable keys stay as they are; other bytes appear as octal numbers after a backslash. */
    private static String text(ByteString key) {
        return TextFormat.escapeBytes(key);
    }
}
