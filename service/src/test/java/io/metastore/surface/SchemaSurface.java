package io.metastore.surface;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The fields of JSON schemas, of which OpenAPI and custom resources both consist. */
final class SchemaSurface {
    /** Who writes the documents. A required field is a duty of users, or a promise to them. */
    enum Direction {
        REQUEST,
        RESPONSE
    }

    private static final List<String> CONDITIONS =
            List.of(
                    "minimum",
                    "maximum",
                    "minLength",
                    "maxLength",
                    "minItems",
                    "maxItems",
                    "minProperties",
                    "maxProperties",
                    "pattern",
                    "format",
                    "const");
    private static final List<String> OFFERS =
            List.of(
                    "default",
                    "nullable",
                    "x-kubernetes-int-or-string",
                    "x-kubernetes-preserve-unknown-fields");

    private final Set<String> visited = new HashSet<>();
    private final Surface surface;
    private final JsonNode document;
    private final Direction direction;

    /**
     * @param document what references are resolved in
     */
    SchemaSurface(Surface surface, JsonNode document, Direction direction) {
        this.surface = surface;
        this.document = document;
        this.direction = direction;
    }

    void add(String subject, JsonNode schema) {
        surface.offers(subject);
        if (schema.has("$ref")) {
            addNamed(subject, schema.get("$ref").asText());
        }
        addValues(subject, schema);
        addConditions(subject, schema);
        schema.path("properties")
                .properties()
                .forEach(field -> add(subject + "." + field.getKey(), field.getValue()));
        if (schema.has("items")) {
            add(subject + "[]", schema.get("items"));
        }
        if (schema.path("additionalProperties").isObject()) {
            add(subject + ".*", schema.get("additionalProperties"));
        }
        for (String combination : List.of("allOf", "anyOf", "oneOf")) {
            schema.path(combination).forEach(part -> add(subject, part));
        }
    }

    /** Generated clients have a class of that name. */
    private void addNamed(String subject, String reference) {
        String name = reference.substring(reference.lastIndexOf('/') + 1);
        surface.offers(subject, "schema " + name);
        if (visited.add(name)) {
            String kind = direction == Direction.REQUEST ? "request " : "response ";
            add("rest " + kind + name, document.requiredAt(reference.substring(1)));
        }
    }

    private void addValues(String subject, JsonNode schema) {
        JsonNode type = schema.path("type");
        if (type.isTextual()) {
            surface.offers(subject, "type " + type.asText());
        } else if (type.isArray()) {
            type.forEach(one -> surface.offers(subject, "type " + one.asText()));
        }
        schema.path("enum").forEach(value -> surface.offers(subject, "value " + value.asText()));
        OFFERS.stream()
                .filter(schema::has)
                .forEach(word -> surface.offers(subject, word + " " + schema.get(word)));
    }

    private void addConditions(String subject, JsonNode schema) {
        if (direction == Direction.RESPONSE) {
            schema.path("required")
                    .forEach(field -> surface.offers(subject, "always " + field.asText()));
            if (schema.has("const")) {
                surface.offers(subject, "value " + schema.get("const").asText());
            }
            return;
        }
        schema.path("required").forEach(field -> surface.needs(subject, field.asText()));
        CONDITIONS.stream()
                .filter(schema::has)
                .forEach(word -> surface.needs(subject, word + " " + schema.get(word).asText()));
        if (schema.has("enum")) {
            surface.needs(subject, "a listed value");
        }
        if (!schema.path("additionalProperties").asBoolean(true)) {
            surface.needs(subject, "only known fields");
        }
        schema.path("x-kubernetes-validations")
                .forEach(rule -> surface.needs(subject, "rule " + rule.path("rule").asText()));
    }
}
