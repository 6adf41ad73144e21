package io.metastore.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.metastore.kubernetes.FieldTree;
import io.metastore.kubernetes.KubernetesValues;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Conditions that a value must all meet, and the fields to show of it. Immutable. */
public final class Query {
    /** Has no conditions and shows no fields. */
    public static final Query NONE = new Query(List.of(), List.of());

    /** What a query says about a value. */
    public enum Verdict {
        MATCHES,
        DIFFERS,
        /** Kubernetes has encrypted the value. */
        ENCRYPTED,
        /**
         * The value is neither an object or list in JSON, nor a known kind of Kubernetes. Or the
         * fields that the query names are too large.
         */
        UNREADABLE
    }

    /**
     * What a query makes of a value.
     *
     * @param fields of a value that matches: a JSON object with the selected paths as its names,
     *     and null for a missing field. Null if the query selects none
     */
    public record Result(Verdict verdict, @Nullable String fields) {}

    private final List<Condition> conditions;
    private final List<FieldPath> selected;
    private final FieldTree tested;
    private final FieldTree shown;

    private Query(List<Condition> conditions, List<FieldPath> selected) {
        this.conditions = conditions;
        this.selected = selected;
        this.tested = needed(conditions.stream().map(Condition::path));
        this.shown = needed(selected.stream());
    }

    private static FieldTree needed(Stream<FieldPath> paths) {
        return FieldTree.of(paths.map(FieldPath::needed).toList());
    }

    /**
     * Reads a query. Each part may be empty.
     *
     * @param selector conditions on the labels of Kubernetes, such as {@code app=web,!canary}
     * @param where conditions on fields, such as {@code spec.nodeName=n7}
     * @param select the fields to show, such as {@code status.phase,status.podIP}
     * @throws QueryException if a part is wrong
     */
    public static Query parse(String selector, String where, String select) {
        return new Query(
                Stream.concat(
                                new QueryParser("selector", selector).labels().stream(),
                                new QueryParser("where", where).conditions().stream())
                        .toList(),
                List.copyOf(new QueryParser("select", select).paths()));
    }

    /** Whether every value matches, and need not be read. */
    public boolean isEmpty() {
        return conditions.isEmpty() && selected.isEmpty();
    }

    /** The paths of the fields to show, as they were written. */
    public List<String> selected() {
        return selected.stream().map(FieldPath::text).toList();
    }

    /** Reads only the fields that it needs: those to show only if the value matches. */
    public Result apply(ByteString value) {
        if (KubernetesValues.isEncrypted(value)) {
            return new Result(Verdict.ENCRYPTED, null);
        }
        if (!conditions.isEmpty()) {
            JsonNode object = read(value, tested);
            if (object == null) {
                return new Result(Verdict.UNREADABLE, null);
            }
            for (Condition condition : conditions) {
                if (!condition.holdsFor(object)) {
                    return new Result(Verdict.DIFFERS, null);
                }
            }
        }
        return selected.isEmpty() ? new Result(Verdict.MATCHES, null) : show(value);
    }

    private Result show(ByteString value) {
        JsonNode object = read(value, shown);
        if (object == null) {
            return new Result(Verdict.UNREADABLE, null);
        }
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        for (FieldPath path : selected) {
            JsonNode field = path.in(object);
            fields.set(path.text(), field.isMissingNode() ? fields.nullNode() : field);
        }
        String text = ShownFields.text(fields);
        return new Result(text == null ? Verdict.UNREADABLE : Verdict.MATCHES, text);
    }

    private static @Nullable JsonNode read(ByteString value, FieldTree wanted) {
        JsonNode object = KubernetesValues.decodePart(value, wanted);
        return object != null ? object : JsonPart.parse(value, wanted);
    }
}
