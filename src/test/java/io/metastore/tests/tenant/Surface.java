package io.metastore.tests.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A request for each method and route of the client port. They come from what the member serves, so
 * a new one is included without a change here.
 */
final class Surface {
    /** The lease that requests name. */
    static final long LEASE = 77;

    /** The user that requests name. */
    static final String USER = "anna";

    /** The key that requests name. */
    static final String KEY = "key";

    private static final String REFLECTION =
            "grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
    private static final int LIST_SERVICES = 7;
    private static final int SERVICES = 6;
    private static final int FILE_OF_SYMBOL = 4;
    private static final int FILES = 4;
    private static final Path SOURCES = Path.of("../../service/src/main/java");
    private static final Pattern PATH = Pattern.compile("(?<=\")/[a-z0-9/]*(?=\\*?\")");

    /**
     * A request takes the fields that it has, so that it is valid and reaches the check of its
     * sender.
     */
    private static final String FIELDS =
            """
            {"key": "a2V5", "value": "a2V5", "name": "anna", "user": "anna", "role": "root", "password": "%s",
             "ID": %d, "lease": %<d, "TTL": 600, "text": "a2V5", "peerURLs": ["%s"], "interval_millis": 200,
             "create_request": {"key": "a2V5"}, "perm": {"key": "a2V5"},
             "success": [{"request_put": {"key": "a2V5"}}],
             "leader": {"name": "a2V5", "key": "a2V5", "rev": 2, "lease": %2$d}}
            """;

    /**
     * One request.
     *
     * @param name that of the gRPC method, also for the gateway; otherwise the HTTP method and the
     *     template of the path
     * @param verb the HTTP method; empty for gRPC
     */
    record Request(String name, String verb, String target, ByteString body) {
        static Request grpc(String method, ByteString message) {
            return new Request(method, "", method, message);
        }

        static Request http(String verb, String target, String body) {
            return new Request(verb + " " + target, verb, target, ByteString.copyFromUtf8(body));
        }

        @Override
        public String toString() {
            return (verb + " " + target).strip();
        }
    }

    private final Visitor administrator;
    private final String password;
    private final String unusedUrl;

    private Surface(Visitor administrator, String password, String unusedUrl) {
        this.administrator = administrator;
        this.password = password;
        this.unusedUrl = unusedUrl;
    }

    /**
     * @param password for the requests that sign in
     * @param unusedUrl for the requests that name a member
     */
    static List<Request> of(Visitor administrator, String password, String unusedUrl)
            throws Exception {
        var surface = new Surface(administrator, password, unusedUrl);
        Map<String, DynamicMessage> methods = surface.methods();
        List<Request> all = new ArrayList<>();
        methods.forEach((name, message) -> all.add(Request.grpc(name, message.toByteString())));
        all.addAll(gateway(methods));
        all.addAll(surface.rest());
        all.addAll(otherPaths());
        return all;
    }

    /** All that the member's reflection lists, with a request for each. */
    private Map<String, DynamicMessage> methods()
            throws IOException, DescriptorValidationException {
        Map<String, DynamicMessage> methods = new TreeMap<>();
        String fields = FIELDS.formatted(password, LEASE, unusedUrl);
        for (ByteString listed : reflect(LIST_SERVICES, "*", SERVICES)) {
            String service = values(listed, 1).get(0).toStringUtf8();
            var proto =
                    FileDescriptorProto.parseFrom(reflect(FILE_OF_SYMBOL, service, FILES).get(0));
            FileDescriptor file = FileDescriptor.buildFrom(proto, new FileDescriptor[0], true);
            String simpleName = service.substring(service.lastIndexOf('.') + 1);
            for (MethodDescriptor method : file.findServiceByName(simpleName).getMethods()) {
                DynamicMessage.Builder request = DynamicMessage.newBuilder(method.getInputType());
                JsonFormat.parser().ignoringUnknownFields().merge(fields, request);
                methods.put(service + "/" + method.getName(), request.build());
            }
        }
        return methods;
    }

    private List<ByteString> reflect(int question, String text, int answer) throws IOException {
        var field =
                UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(ByteString.copyFromUtf8(text));
        ByteString message =
                UnknownFieldSet.newBuilder()
                        .addField(question, field.build())
                        .build()
                        .toByteString();
        ByteString response = administrator.send(Request.grpc(REFLECTION, message)).body();
        return values(values(response, answer).get(0), 1);
    }

    private static List<ByteString> values(ByteString message, int field) throws IOException {
        return UnknownFieldSet.parseFrom(message).getField(field).getLengthDelimitedList();
    }

    /** The gateway does not describe itself, so this reads its table. */
    private static List<Request> gateway(Map<String, DynamicMessage> methods)
            throws IOException, ReflectiveOperationException {
        Field table =
                Class.forName("io.metastore.http.gateway.GatewayPaths").getDeclaredField("METHODS");
        table.setAccessible(true);
        List<Request> requests = new ArrayList<>();
        for (var path : new TreeMap<Object, Object>((Map<?, ?>) table.get(null)).entrySet()) {
            String method = path.getValue().toString();
            var body = ByteString.copyFromUtf8(JsonFormat.printer().print(methods.get(method)));
            for (String version : List.of("/v3/", "/v3beta/")) {
                requests.add(
                        new Request(
                                method,
                                "POST",
                                path.getKey().toString().replace("/v3/", version),
                                body));
            }
        }
        return requests;
    }

    /** The examples of the served description. OpenApiTest keeps it equal to the routes. */
    private List<Request> rest() throws IOException {
        JsonNode document =
                new ObjectMapper()
                        .readTree(
                                administrator
                                        .send(Request.http("GET", "/q/openapi?format=json", ""))
                                        .body()
                                        .toStringUtf8());
        List<Request> requests = new ArrayList<>();
        for (var path : document.get("paths").properties()) {
            for (var operation : path.getValue().properties()) {
                if (operation.getValue().has("responses")) {
                    String verb = operation.getKey().toUpperCase(Locale.ROOT);
                    List<JsonNode> parameters =
                            Stream.of(path.getValue(), operation.getValue())
                                    .flatMap(owner -> owner.path("parameters").valueStream())
                                    .map(parameter -> resolved(document, parameter))
                                    .toList();
                    requests.add(
                            new Request(
                                    verb + " " + path.getKey(),
                                    verb,
                                    target(path.getKey(), parameters),
                                    body(
                                            resolved(
                                                    document,
                                                    operation.getValue().path("requestBody")))));
                }
            }
        }
        return requests;
    }

    private static JsonNode resolved(JsonNode document, JsonNode node) {
        return node.has("$ref") ? document.at(node.get("$ref").asText().substring(1)) : node;
    }

    private static String target(String template, List<JsonNode> parameters) {
        String path = template.replace("{name}", USER).replace("members/{id}", "members/m0");
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (JsonNode parameter : parameters) {
            String name = parameter.get("name").asText();
            String example = URLEncoder.encode(parameter.path("example").asText(), UTF_8);
            if (parameter.get("in").asText().equals("path")) {
                path = path.replace("{" + name + "}", example);
            } else if (parameter.get("in").asText().equals("query") && !example.isEmpty()) {
                query.add(name + "=" + example);
            }
        }
        return path + query;
    }

    /** Should a request be carried out, no member may turn to the address of an example. */
    private ByteString body(JsonNode description) {
        JsonNode example =
                description
                        .path("content")
                        .valueStream()
                        .map(content -> content.path("example"))
                        .filter(node -> !node.isMissingNode())
                        .findFirst()
                        .orElse(TextNode.valueOf(""));
        String text = example.isTextual() ? example.asText() : example.toString();
        return ByteString.copyFromUtf8(
                text.replaceAll("https?://[^\"]*", unusedUrl)
                        .replaceAll("(?<=\"password\":\")[^\"]*", password));
    }

    /** No table has these paths, so they come from the sources that add routes. */
    private static List<Request> otherPaths() throws IOException {
        Set<String> paths = new TreeSet<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                if (source.contains("router.route(") || source.contains("Route.get(\"/debug")) {
                    PATH.matcher(source).results().map(MatchResult::group).forEach(paths::add);
                }
            }
        }
        return paths.stream().map(path -> Request.http("GET", path, "")).toList();
    }
}
