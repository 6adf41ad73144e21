package io.metastore.rest.undo;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.common.base.CaseFormat;
import io.metastore.node.undo.PlanSummary;
import io.metastore.rest.json.BytesFormat;
import io.metastore.text.Times;
import io.metastore.undo.actions.Action;
import io.metastore.undo.actions.Removal;
import io.metastore.undo.objects.Advice;
import io.metastore.undo.objects.StoredObject;
import io.metastore.undo.plan.Answers;
import io.metastore.undo.plan.Change;
import io.metastore.undo.plan.Plan;
import io.metastore.undo.plan.Progress;
import io.metastore.undo.plan.RestoreCount;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** The parts of plans and their results in JSON. */
final class PlanJson {

    /** Writes the fields of one item. */
    interface Fields<T> {
        void write(JsonGenerator json, T item) throws IOException;
    }

    private PlanJson() {}

    static <T> void list(JsonGenerator json, String name, List<T> items, Fields<T> fields)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (T item : items) {
            json.writeStartObject();
            fields.write(json, item);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void texts(JsonGenerator json, String name, Collection<String> texts)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    static void change(JsonGenerator json, Change change) throws IOException {
        json.writeStringField("type", change.type() == Change.Type.DELETED ? "delete" : "put");
        BytesFormat.TEXT.write(json, "key", change.key());
        json.writeNumberField("valueBytes", change.valueBytes());
        flag(json, "leaseEnded", change.leaseEnded());
        StoredObject object = change.object();
        if (object != null) {
            json.writeObjectFieldStart("kubernetes");
            json.writeBooleanField("lost", change.lost());
            json.writeBooleanField("nodePort", object.hasNodePort());
            json.writeBooleanField("beingDeleted", object.isBeingDeleted());
            json.writeStringField("uid", object.uid());
            json.writeBooleanField("derived", object.isDerived());
            texts(json, "owners", object.owners());
            json.writeEndObject();
        }
    }

    static void leftOut(JsonGenerator json, Plan.LeftOut left) throws IOException {
        change(json, left.change());
        json.writeStringField("conflict", left.conflict().kind().toString());
        json.writeStringField("reason", left.conflict().reason());
    }

    static void leftAlone(JsonGenerator json, Plan.LeftAlone left) throws IOException {
        BytesFormat.TEXT.write(json, "key", left.key());
        json.writeStringField("reason", nameOf(left.reason()));
    }

    static String nameOf(Plan.LeftAlone.Reason reason) {
        return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, reason.name());
    }

    static void advice(JsonGenerator json, Advice advice) throws IOException {
        for (var field : advice.fields().entrySet()) {
            json.writeStringField(field.getKey(), field.getValue());
        }
    }

    static void setback(JsonGenerator json, Progress.Setback setback) throws IOException {
        BytesFormat.TEXT.write(json, "key", setback.key());
        json.writeStringField("type", setback.kind().name().toLowerCase(Locale.ROOT));
        json.writeStringField("reason", setback.reason());
    }

    static void action(JsonGenerator json, Action action) throws IOException {
        json.writeNumberField("action", action.name());
        json.writeNumberField("last", action.last().revision());
        if (action.first().second() != 0) {
            json.writeStringField("time", Times.inUtc(action.first().second()));
        }
        json.writeStringField("what", action.what());
        if (!action.manager().isEmpty()) {
            json.writeStringField("manager", action.manager());
        }
        json.writeNumberField("deleted", action.count().deleted());
        json.writeNumberField("changed", action.count().changed());
        json.writeNumberField("created", action.count().created());
        BytesFormat.TEXT.write(json, "key", action.key());
        BytesFormat.TEXT.write(json, "prefix", action.folder());
        texts(json, "namespaces", action.namespaces());
    }

    private static void question(JsonGenerator json, Answers.Question question) throws IOException {
        BytesFormat.TEXT.write(json, "key", question.key());
        json.writeStringField("reason", question.reason());
    }

    private static void removal(JsonGenerator json, Removal removal) throws IOException {
        BytesFormat.TEXT.write(json, "key", removal.object().key());
        json.writeStringField("command", removal.command());
        json.writeStringField("destroys", removal.destroys());
    }

    static void count(JsonGenerator json, RestoreCount count) throws IOException {
        json.writeNumberField("restored", count.restored());
        json.writeNumberField("deleted", count.deleted());
    }

    /** It is only there if it is true. */
    static void flag(JsonGenerator json, String name, boolean value) throws IOException {
        if (value) {
            json.writeBooleanField(name, true);
        }
    }

    private static void earlier(JsonGenerator json, PlanSummary plan, Change change)
            throws IOException {
        Long revision = plan.earlier().get(change.key());
        if (revision != null) {
            json.writeNumberField("earlierRevision", revision);
        }
    }

    static void summary(JsonGenerator json, PlanSummary plan) throws IOException {
        json.writeNumberField("revision", plan.revision());
        json.writeNumberField("seen", plan.seen());
        count(json, plan.count());
        list(
                json,
                "items",
                plan.changes(),
                (item, change) -> {
                    change(item, change);
                    earlier(item, plan, change);
                });
        list(
                json,
                "leftOut",
                plan.leftOut(),
                (item, left) -> {
                    leftOut(item, left);
                    earlier(item, plan, left.change());
                });
        json.writeNumberField(
                "leftOutCount",
                plan.conflicts().values().stream().mapToLong(Long::longValue).sum());
        json.writeObjectFieldStart("conflicts");
        for (var conflict : plan.conflicts().entrySet()) {
            json.writeNumberField(conflict.getKey().toString(), conflict.getValue());
        }
        json.writeEndObject();
        list(json, "leftAlone", plan.leftAlone(), PlanJson::leftAlone);
        for (Plan.LeftAlone.Reason reason : Plan.LeftAlone.Reason.values()) {
            json.writeNumberField(nameOf(reason), plan.leases().getOrDefault(reason, 0L));
        }
        list(json, "advice", plan.advice(), PlanJson::advice);
        list(json, "questions", plan.around().questions(), PlanJson::question);
        list(json, "removals", plan.around().removals(), PlanJson::removal);
        list(json, "beside", plan.around().beside(), PlanJson::action);
        flag(json, "mayBeCut", plan.around().mayBeCut());
        flag(json, "restricted", plan.around().restricted());
        flag(json, "passedOver", plan.passedOver());
        if (plan.marked().isPresent()) {
            BytesFormat.TEXT.write(json, "beingDeleted", plan.marked().get());
        }
        if (plan.shortage().isPresent()) {
            json.writeObjectFieldStart("shortage");
            json.writeNumberField("neededBytes", plan.shortage().get().neededBytes());
            json.writeNumberField("quotaBytes", plan.shortage().get().quotaBytes());
            json.writeEndObject();
        }
    }
}
