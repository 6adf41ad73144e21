package io.metastore.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.kubernetes.JsonPart;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IndexedFieldTest {

    private static boolean isCandidate(ByteString value, String path, String wanted) {
        var field = new IndexedField(path);
        long[] terms = field.termsOf(value, 7);
        return LongStream.of(field.termsOf(Query.parse("", path + "=" + wanted, "")))
                .anyMatch(term -> LongStream.of(terms).anyMatch(own -> own == term));
    }

    /** The value is a pod with the name "a", and with field 999 in its spec. */
    @ParameterizedTest
    @CsvSource({
        "metadata.name, a, true",
        "metadata.name, b, false",
        "metadata.resourceVersion, 7, true",
        "metadata.resourceVersion, 8, false",
        "spec.nodeName, '', true",
        "spec.nodeName, n7, false",
        "spec.future, 1, true"
    })
    void an_object_is_a_candidate_if_it_has_the_value_or_may_have_it(
            String path, String wanted, boolean candidate) {
        var pod = ByteString.fromHex("6b3873000a090a0276311203506f64120a0a030a01611203b83e01");

        assertThat(isCandidate(pod, path, wanted)).isEqualTo(candidate);
    }

    @Test
    void a_value_that_is_too_large_is_a_candidate_so_that_it_is_counted() {
        var many = ByteString.copyFromUtf8("[" + "{},".repeat(JsonPart.NODES_MAX) + "{}]");

        assertThat(isCandidate(many, "x", "1")).isTrue();
    }

    @Test
    void a_label_is_a_field_however_it_is_written() {
        var field = new IndexedField("metadata.labels.\"a.io/b\"");

        assertThat(field.termsOf(Query.parse("a.io/b=c", "", "")))
                .isNotEmpty()
                .isEqualTo(field.termsOf(Query.parse("", ".metadata.labels.a\\.io/b=c", "")));
    }
}
