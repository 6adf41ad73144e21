package io.metastore.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.metastore.query.Query.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SelectorTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** {@code src/test/kube/selectors} writes the results, with the parser of Kubernetes. */
    private static final Path TABLE =
            Path.of(
                    System.getProperty(
                            "selectors", "src/test/resources/io/metastore/query/selectors.txt"));

    @Test
    void selectors_are_read_as_kubectl_reads_them() throws IOException {
        List<String> lines = Files.readAllLines(TABLE);
        JsonNode sets = JSON.readTree(lines.get(0));
        List<String> different = new ArrayList<>();

        for (String line : lines.subList(1, lines.size())) {
            String[] columns = line.split("\t", -1);
            String ours = result(JSON.readTree(columns[0]).asText(), sets);
            if (!ours.equals(columns[1])) {
                different.add(line + ", but here " + ours);
            }
        }

        assertThat(lines).hasSizeGreaterThan(100);
        assertThat(different).isEmpty();
    }

    @Test
    void a_dot_may_have_a_backslash_as_in_a_path() throws IOException {
        assertThat(result("a\\.io/b=1\\.2", JSON.readTree("[{\"a.io/b\": \"1.2\"}, {}]")))
                .isEqualTo("10");
    }

    private static String result(String selector, JsonNode sets) {
        Query query;
        try {
            query = Query.parse(selector, "", "");
        } catch (QueryException wrong) {
            return "error";
        }
        var digits = new StringBuilder();
        for (JsonNode labels : sets) {
            var value = ByteString.copyFromUtf8("{\"metadata\": {\"labels\": " + labels + "}}");
            digits.append(query.apply(value).verdict() == Verdict.MATCHES ? '1' : '0');
        }
        return digits.toString();
    }
}
