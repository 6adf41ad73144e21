package io.metastore.rest.reference;

import io.metastore.rest.resource.ResourceRoutes;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;

/**
 * Adds what holds for all resources to their generated description: the envelope, problems, and the
 * rules for bodies. Runs in the build only.
 */
public final class GeneratedPaths implements OASFilter {
    private static final String JSON = "application/json";

    private final Set<String> inlined = new HashSet<>(Set.of("ByteString"));
    private Map<String, Schema> schemas = Map.of();

    @Override
    public void filterOpenAPI(OpenAPI document) {
        schemas = document.getComponents().getSchemas();
        document.getPaths().getPathItems().forEach(this::complete);
        // So a record is either a body or a result, not both.
        inlined.forEach(document.getComponents()::removeSchema);
    }

    private void complete(String path, PathItem item) {
        for (Operation operation : item.getOperations().values()) {
            // A generated id is the class and the method, with an underscore between them.
            String[] id = operation.getOperationId().split("_", -1);
            if (id.length == 2) {
                operation.setOperationId(id[1]);
                complete(operation, ResourceRoutes.status(method(id[0], id[1])));
                if (path.contains("{name}")) {
                    operation.addParameter(OASFactory.createParameter().ref("Name"));
                }
            }
        }
    }

    private static Method method(String resource, String name) {
        try {
            return Stream.of(Class.forName(resource).getMethods())
                    .filter(method -> method.getName().equals(name))
                    .findFirst()
                    .orElseThrow();
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private void complete(Operation operation, int status) {
        APIResponse success = operation.getResponses().getAPIResponse("200").description("Done.");
        MediaType type = success.getContent().getMediaType(JSON);
        Schema data = type.getSchema();
        if (refers(data, "/AtRevision")) {
            data = inline(data).getProperties().get("data");
        }
        type.setSchema(
                OASFactory.createSchema()
                        .addAllOf(OASFactory.createSchema().ref("Envelope"))
                        .addAllOf(OASFactory.createSchema().addProperty("data", data)));
        operation.setResponses(
                OASFactory.createAPIResponses()
                        .addAPIResponse(Integer.toString(status), success)
                        .addAPIResponse("default", OASFactory.createAPIResponse().ref("Problem")));
        if (operation.getRequestBody() != null) {
            completeBody(operation.getRequestBody().getContent().getMediaType(JSON));
        }
        List<Parameter> parameters = new ArrayList<>();
        for (Parameter parameter :
                Objects.requireNonNullElse(operation.getParameters(), List.<Parameter>of())) {
            parameters.add(completed(parameter));
        }
        operation.setParameters(parameters.isEmpty() ? null : parameters);
    }

    /** A parameter that has nothing but a name is one that other paths have, too. */
    private static Parameter completed(Parameter parameter) {
        if (parameter.getSchema() != null) {
            return parameter;
        }
        if (parameter.getDescription() != null || parameter.getExample() != null) {
            return parameter.schema(text());
        }
        String name = parameter.getName();
        return OASFactory.createParameter()
                .ref(Character.toUpperCase(name.charAt(0)) + name.substring(1));
    }

    private void completeBody(MediaType type) {
        Schema declared = inline(type.getSchema());
        Schema body =
                OASFactory.createSchema()
                        .addType(SchemaType.OBJECT)
                        .required(declared.getRequired())
                        .additionalPropertiesSchema(OASFactory.createSchema().booleanSchema(false));
        declared.getProperties()
                .forEach(
                        (name, field) -> {
                            if (refers(field, "/ByteString")) {
                                body.addProperty(name, text()).addProperty(name + "64", text());
                            } else {
                                // A format would be a new condition for clients.
                                body.addProperty(name, field.format(null));
                            }
                        });
        type.schema(body).example(declared.getExamples().get(0));
    }

    private static boolean refers(Schema schema, String name) {
        return schema.getRef() != null && schema.getRef().contains(name);
    }

    private Schema inline(Schema reference) {
        String name = reference.getRef().substring(reference.getRef().lastIndexOf('/') + 1);
        inlined.add(name);
        return Objects.requireNonNull(schemas.get(name), name);
    }

    private static Schema text() {
        return OASFactory.createSchema().addType(SchemaType.STRING);
    }
}
