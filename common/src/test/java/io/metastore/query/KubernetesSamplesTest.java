package io.metastore.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.metastore.kubernetes.KubernetesValue;
import io.metastore.kubernetes.KubernetesValues;
import io.metastore.query.Query.Gap;
import io.metastore.query.Query.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Searches the samples of Kubernetes in protobuf for each value of their twins in JSON. */
final class KubernetesSamplesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path SAMPLES =
            Path.of(
                    System.getProperty(
                            "kubernetes.samples", "src/test/resources/io/metastore/query/samples"));

    private final List<String> missed = new ArrayList<>();
    private int values;

    @Test
    void every_value_is_found() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(SAMPLES)) {
            // The envelope of a watch event names no kind. Nobody stores one.
            files =
                    all.filter(
                                    file ->
                                            file.toString()
                                                    .matches(
                                                            ".*(?<!after_roundtrip|WatchEvent)\\.pb"))
                            .toList();
        }

        for (Path file : files) {
            var stored = ByteString.copyFrom(Files.readAllBytes(file));
            Path twin = Path.of(file.toString().replaceAll("pb$", "json"));
            search(SAMPLES.relativize(file), stored, "", JSON.readTree(twin.toFile()));
            KubernetesValue shown = KubernetesValues.decode(stored);
            if (shown.unknownFields()) {
                missed.add(file + " has unknown fields");
            }
        }

        assertThat(values).isGreaterThan(50);
        assertThat(missed).as("of %d values", values).isEmpty();
    }

    private void search(Path file, ByteString stored, String path, JsonNode node) {
        for (var field : node.properties()) {
            search(file, stored, path + "." + escaped(field.getKey()), field.getValue());
        }
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            search(file, stored, path + "[" + i + "]", node.get(i));
        }
        if (node.isValueNode() && !node.isNull()) {
            values++;
            String condition = path + "=" + escaped(node.asText());
            Query.Result result = Query.parse("", condition, "").apply(stored);
            if (result.verdict() != Verdict.MATCHES || result.gap() != Gap.NONE) {
                missed.add(file + " " + condition + " " + result.verdict() + " " + result.gap());
            }
        }
    }

    private static String escaped(String text) {
        return text.replaceAll("\\W", "\\\\$0");
    }
}
