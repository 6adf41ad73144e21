package io.metastore.rest.reference;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;

/**
 * An operation of the description, with references resolved.
 *
 * @param node what stands below its method
 */
record Operation(
        String method,
        String path,
        Map<String, Object> node,
        List<Map<String, Object>> parameters) {
    private static final Set<String> METHODS = Set.of("get", "put", "post", "delete");

    /** Resources whose examples cannot succeed with one member and without authentication. */
    private static final Set<Object> CONFLICTS = Set.of("signIn", "promoteMember", "removeMember");

    /** A request body and its type. */
    record Body(String type, String text) {}

    /** All operations in the order of the description. */
    static List<Operation> all() {
        Map<String, Object> document = new Yaml().load(OpenApi.text());
        List<Operation> operations = new ArrayList<>();
        map(document.get("paths"))
                .forEach(
                        (path, item) ->
                                map(item)
                                        .forEach(
                                                (method, node) -> {
                                                    if (METHODS.contains(method)) {
                                                        operations.add(
                                                                of(
                                                                        document, method, path,
                                                                        map(item)));
                                                    }
                                                }));
        return operations;
    }

    /**
     * The resources are described in the order of the alphabet, but their examples need an order.
     */
    static List<Operation> inOrderOfExamples() {
        return all().stream().sorted(Comparator.comparingInt(Operation::rank)).toList();
    }

    private int rank() {
        if (toString().equals("put /api/v1/members/{id}")) {
            // A member whose peer URL is local takes no member on another machine.
            return -1;
        }
        if (!path.contains("{name}")) {
            // The node that /store adds never starts, so the cluster is unhealthy afterwards.
            return path.startsWith("/store") ? 4 : 0;
        }
        if (!method.equals("delete")) {
            return 1;
        }
        return path.endsWith("}") ? 3 : 2;
    }

    private static Operation of(
            Map<String, Object> document, String method, String path, Map<String, Object> item) {
        Map<String, Object> node = map(item.get(method));
        List<Map<String, Object>> parameters = new ArrayList<>();
        for (Map<String, Object> owner : List.of(item, node)) {
            for (Object parameter : list(owner.get("parameters"))) {
                parameters.add(resolved(document, map(parameter)));
            }
        }
        if (node.containsKey("requestBody")) {
            node.put("requestBody", resolved(document, map(node.get("requestBody"))));
        }
        return new Operation(method, path, node, parameters);
    }

    private static Map<String, Object> resolved(
            Map<String, Object> document, Map<String, Object> node) {
        if (!(node.get("$ref") instanceof String reference)) {
            return node;
        }
        Map<String, Object> found = document;
        for (String step : reference.substring(2).split("/", -1)) {
            found = map(found.get(step));
        }
        return found;
    }

    /** The names of its query parameters. */
    Set<String> query() {
        return parameters.stream()
                .filter(parameter -> parameter.get("in").equals("query"))
                .map(parameter -> (String) parameter.get("name"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The query parameters for which not every text is a value. */
    Set<String> typedQuery() {
        return parameters.stream()
                .filter(parameter -> parameter.get("in").equals("query"))
                .filter(parameter -> !isText(parameter))
                .map(parameter -> (String) parameter.get("name"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isText(Map<String, Object> parameter) {
        String name = (String) parameter.get("name");
        return map(parameter.get("schema")).equals(Map.of("type", "string"))
                && !name.matches(".*64|at|since|zone|continue|limit|lease");
    }

    /** The path with the examples of its parameters. */
    String examplePath() {
        String filled = path.replace("{name}", "app").replace("members/{id}", "members/m1");
        List<String> query = new ArrayList<>();
        for (Map<String, Object> parameter : parameters) {
            if (parameter.containsKey("example")) {
                String name = (String) parameter.get("name");
                String value =
                        URLEncoder.encode(
                                parameter.get("example").toString(), StandardCharsets.UTF_8);
                if (parameter.get("in").equals("path")) {
                    filled = filled.replace("{" + name + "}", value);
                } else {
                    query.add(name + "=" + value);
                }
            }
        }
        return query.isEmpty() ? filled : filled + "?" + String.join("&", query);
    }

    Body exampleBody() throws JsonProcessingException {
        for (var content : map(map(node.get("requestBody")).get("content")).entrySet()) {
            Object example = map(content.getValue()).get("example");
            if (example != null) {
                String text =
                        example instanceof String plain
                                ? plain
                                : new ObjectMapper().writeValueAsString(example);
                return new Body(content.getKey(), text);
            }
        }
        return new Body("text/plain", "");
    }

    /** The first status of the description, unless the example is one of a refusal. */
    int exampleStatus() {
        Object status =
                CONFLICTS.contains(node.get("operationId")) ? 409 : node.get("x-example-status");
        return Integer.parseInt(
                status != null
                        ? status.toString()
                        : map(node.get("responses")).keySet().iterator().next());
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object node) {
        return node == null ? Map.of() : (Map<String, Object>) node;
    }

    @SuppressWarnings("unchecked")
    private static List<Object> list(Object node) {
        return node == null ? List.of() : (List<Object>) node;
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
