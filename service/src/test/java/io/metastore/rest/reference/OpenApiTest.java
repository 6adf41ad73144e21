package io.metastore.rest.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.rest.RestFixture;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The description says what the program does, and its examples work. */
@Tag("slow")
final class OpenApiTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void description_and_program_have_the_same_operations_and_parameters() {
        Map<String, Set<String>> described = new TreeMap<>();
        Operation.all()
                .forEach(operation -> described.put(operation.toString(), operation.query()));
        Map<String, Set<String>> served = new TreeMap<>();
        REST.routes()
                .forEach(
                        route ->
                                served.put(
                                        route.method().name().toLowerCase(Locale.ROOT)
                                                + " "
                                                + route.template(),
                                        route.parameters()));
        assertThat(described).isEqualTo(served);
    }

    @Test
    void each_example_works() throws Exception {
        for (Operation operation : Operation.inOrderOfExamples()) {
            Operation.Body body = operation.exampleBody();
            var request =
                    REST.http()
                            .request(operation.examplePath())
                            .header("Content-Type", body.type())
                            .method(
                                    operation.method().toUpperCase(Locale.ROOT),
                                    BodyPublishers.ofString(body.text()))
                            .build();
            HttpResponse<InputStream> response =
                    REST.http().client().send(request, BodyHandlers.ofInputStream());
            try (var answer = response.body()) {
                boolean endless = operation.path().endsWith("/watch");
                String text = endless ? "" : new String(answer.readAllBytes(), UTF_8);
                assertThat(response.statusCode())
                        .as("%s: %s", operation, text)
                        .isEqualTo(operation.exampleStatus());
            }
        }
    }

    @Test
    void each_route_refuses_a_parameter_that_it_does_not_know_or_cannot_read() throws Exception {
        Map<String, Integer> accepted = new TreeMap<>();
        for (Operation operation : Operation.all()) {
            Set<String> names = new TreeSet<>(operation.typedQuery());
            names.add("unheardOf");
            for (String name : names) {
                String example =
                        operation.examplePath().replaceAll("(?<=[?&])" + name + "=[^&]*", "");
                String path = example + (example.contains("?") ? "&" : "?") + name + "=ba*nana";
                int status = status(operation, path);
                if (status != 400) {
                    accepted.put(operation.method() + " " + path, status);
                }
            }
        }
        assertThat(accepted).isEmpty();
    }

    private static int status(Operation operation, String path) throws Exception {
        Operation.Body body = operation.exampleBody();
        var request = REST.http().request(path).header("Content-Type", body.type());
        request.method(
                operation.method().toUpperCase(Locale.ROOT), BodyPublishers.ofString(body.text()));
        var response = REST.http().client().send(request.build(), BodyHandlers.ofInputStream());
        response.body().close();
        return response.statusCode();
    }

    @Test
    void each_problem_has_a_page() throws Exception {
        for (String line : REST.get("/problems").body().lines().toList()) {
            String page = line.substring(line.indexOf('/'));
            assertThat(REST.get(page).body()).contains(line.substring(0, 3));
        }
        assertThat(REST.get("/problems/unheard-of").statusCode()).isEqualTo(404);
    }
}
