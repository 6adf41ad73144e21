package io.metastore.surface;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.surface.SchemaSurface.Direction;
import java.util.Locale;
import java.util.Map;

/**
 * The routes of the REST interface and of etcd's gateway. OpenApiTest makes sure that the
 * description has the routes and parameters of the program.
 */
final class RestSurface {
    private final Surface surface;
    private final JsonNode description;
    private final SchemaSurface requests;
    private final SchemaSurface responses;

    RestSurface(Surface surface, JsonNode description) {
        this.surface = surface;
        this.description = description;
        this.requests = new SchemaSurface(surface, description, Direction.REQUEST);
        this.responses = new SchemaSurface(surface, description, Direction.RESPONSE);
    }

    void addAll() {
        for (var path : description.path("paths").properties()) {
            for (var method : path.getValue().properties()) {
                if (method.getValue().has("responses")) {
                    String verb = method.getKey().toUpperCase(Locale.ROOT);
                    String route = "rest %s %s".formatted(verb, path.getKey());
                    addParameters(route, path.getValue());
                    addOperation(route, method.getValue());
                }
            }
        }
        ((Map<?, ?>) Internals.of("http.gateway.GatewayPaths").constant("METHODS"))
                .forEach((path, method) -> surface.offers("gateway " + path, "method " + method));
    }

    private void addOperation(String route, JsonNode operation) {
        surface.offers(route, "operation " + operation.path("operationId").asText());
        addParameters(route, operation);
        JsonNode body = resolved(operation.path("requestBody"));
        if (body.path("required").asBoolean()) {
            surface.needs(route, "a body");
        }
        addContent(route + " body", body, requests);
        for (var status : operation.path("responses").properties()) {
            String subject = route + " " + status.getKey();
            JsonNode response = resolved(status.getValue());
            surface.offers(route, "status " + status.getKey());
            addContent(subject, response, responses);
            for (var header : response.path("headers").properties()) {
                JsonNode schema = resolved(header.getValue()).path("schema");
                responses.add(subject + " header " + header.getKey(), schema);
            }
        }
    }

    private void addParameters(String route, JsonNode owner) {
        for (JsonNode listed : owner.path("parameters")) {
            JsonNode parameter = resolved(listed);
            String name = parameter.path("in").asText() + " " + parameter.path("name").asText();
            requests.add(route + " " + name, parameter.path("schema"));
            if (parameter.path("required").asBoolean()) {
                surface.needs(route, name);
            }
        }
    }

    private static void addContent(String subject, JsonNode owner, SchemaSurface schemas) {
        for (var type : owner.path("content").properties()) {
            schemas.add(subject + " " + type.getKey(), type.getValue().path("schema"));
        }
    }

    private JsonNode resolved(JsonNode node) {
        return node.has("$ref")
                ? description.requiredAt(node.get("$ref").asText().substring(1))
                : node;
    }
}
