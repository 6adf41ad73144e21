package io.metastore.surface;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row replaces a text in a released description, and names what that breaks, if anything. */
final class SurfaceComparisonTest {
    private static final String RESOURCE =
            """
            group: g
            names: { kind: K, plural: ks }
            versions:
            - name: v1
              served: true
              schema:
                openAPIV3Schema:
                  properties:
                    spec:
                      required: [image]
                      properties:
                        image: { type: string }
                        size: { type: integer, minimum: 1, maximum: 9 }
                        engine: { enum: [memory, rocksdb] }
                    status: { required: [phase], properties: { phase: {} } }
            """;
    private static final String REST =
            """
            paths:
              /kv:
                get:
                  parameters: [{ name: limit, in: query, required: false }]
                  responses: { "200": { $ref: "#/responses/Page" } }
            responses:
              Page: { content: { json: { schema: { $ref: "#/schemas/Page" } } } }
            schemas:
              Page: { properties: { count: { type: integer }, next: { $ref: "#/schemas/Page" } } }
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    size:         | count:                          | .spec.size: is gone
                    type: integer | type: string                    | .spec.size: has lost type integer
                    [image]       | [image, size]                   | .spec: newly needs size
                    minimum: 1    | minimum: 2                      | .spec.size: newly needs minimum 2
                    maximum: 9    | maximum: 7                      | .spec.size: newly needs maximum 7
                    type: string  | type: string, maxLength: 5      | .spec.image: newly needs maxLength 5
                    type: string  | type: string, enum: [a]         | .spec.image: newly needs a listed value
                    rocksdb       | disk                            | .spec.engine: has lost value rocksdb
                    [phase]       | []                              | .status: has lost always phase
                    [image]       | []                              |
                    minimum: 1    | minimum: 0                      |
                    maximum: 9    | maximum: 11                     |
                    rocksdb       | rocksdb, disk                   |
                    [phase]       | [phase, level]                  |
                    type: string  | properties: { a: { required: [b] } }, type: string |
                    """)
    void resource_may_only_accept_and_tell_more(
            String released, String changed, @Nullable String broken) {
        List<String> breaks = breaks(RESOURCE, released, changed, SurfaceComparisonTest::resource);

        assertThat(breaks)
                .isEqualTo(broken == null ? List.of() : List.of("resource g/v1 K" + broken));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    get:            | post:          | rest GET /kv: is gone
                    name: limit     | name: max      | rest GET /kv query limit: is gone
                    required: false | required: true | rest GET /kv: newly needs query limit
                    "200"           | "201"          | rest GET /kv: has lost status 200
                    count:          | total:         | rest response Page.count: is gone
                    """)
    void route_keeps_its_parameters_and_fields(String released, String changed, String broken) {
        assertThat(breaks(REST, released, changed, SurfaceComparisonTest::rest)).contains(broken);
    }

    private static List<String> breaks(
            String description, String released, String changed, Function<String, Surface> reader) {
        assertThat(description).contains(released);
        Surface release = Surface.parse(reader.apply(description).text());
        return reader.apply(description.replace(released, changed)).breaks(release);
    }

    private static Surface resource(String definition) {
        var surface = new Surface();
        new ResourceSurface(surface).add(YamlNode.parse(definition));
        return surface;
    }

    private static Surface rest(String description) {
        var surface = new Surface();
        new RestSurface(surface, YamlNode.parse(description)).addAll();
        return surface;
    }
}
