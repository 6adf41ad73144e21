package io.metastore.surface;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.metastore.surface.SchemaSurface.Direction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The custom resources. CrdTest makes sure that their definitions are those of the operator. */
final class ResourceSurface {
    private final Surface surface;

    ResourceSurface(Surface surface) {
        this.surface = surface;
    }

    void addAll(Path directory) throws IOException {
        try (var files = Files.newDirectoryStream(directory, "*-v1.yml")) {
            for (Path file : files) {
                add(YamlNode.read(file).path("spec"));
            }
        }
    }

    void add(JsonNode definition) {
        JsonNode names = definition.path("names");
        for (JsonNode version : definition.path("versions")) {
            if (!version.path("served").asBoolean()) {
                continue;
            }
            String resource =
                    "resource %s/%s %s"
                            .formatted(
                                    definition.path("group").asText(),
                                    version.path("name").asText(),
                                    names.path("kind").asText());
            surface.offers(
                    resource,
                    "scope " + definition.path("scope").asText(),
                    "name " + names.path("plural").asText(),
                    "name " + names.path("singular").asText());
            names.path("shortNames")
                    .forEach(name -> surface.offers(resource, "name " + name.asText()));
            version.path("subresources")
                    .fieldNames()
                    .forEachRemaining(name -> surface.offers(resource, "subresource " + name));
            addFields(resource, version.at("/schema/openAPIV3Schema"));
        }
    }

    private void addFields(String resource, JsonNode schema) {
        ObjectNode written = schema.deepCopy();
        JsonNode status = written.withObjectProperty("properties").remove("status");
        new SchemaSurface(surface, schema, Direction.REQUEST).add(resource, written);
        if (status != null) {
            new SchemaSurface(surface, schema, Direction.RESPONSE)
                    .add(resource + ".status", status);
        }
    }
}
