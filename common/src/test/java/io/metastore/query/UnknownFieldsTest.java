package io.metastore.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.metastore.kubernetes.KubernetesValue;
import io.metastore.kubernetes.KubernetesValues;
import io.metastore.query.Query.Gap;
import io.metastore.query.Query.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Objects of a Kubernetes that is newer than the schema. */
final class UnknownFieldsTest {
    private static final ByteString UNKNOWN = field(999, "new");

    /** The pod "web" on node "n7", with an unknown source in the second of its two volumes. */
    private static final ByteString POD =
            pod(
                    field(1, field(1, "a"))
                            .concat(field(1, field(1, "b").concat(field(2, UNKNOWN))))
                            .concat(field(10, "n7")));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    spec.volumes.future.size=1           | ''                  | DIFFERS | UNKNOWN_FIELDS
                    spec.volumes[1].future               | ''                  | DIFFERS | UNKNOWN_FIELDS
                    !spec.volumes.future                 | metadata.name       | MATCHES | UNKNOWN_FIELDS
                    spec.volumes[0].future               | ''                  | DIFFERS | NONE
                    spec.future                          | ''                  | DIFFERS | NONE
                    spec.volumes.name=b                  | ''                  | MATCHES | NONE
                    spec.volumes.emptyDir                | ''                  | DIFFERS | NONE
                    spec.volumes.future,spec.nodeName=n8 | ''                  | DIFFERS | NONE
                    ''                                   | spec                | MATCHES | UNKNOWN_FIELDS
                    ''                                   | spec.volumes.future | MATCHES | UNKNOWN_FIELDS
                    ''                                   | spec.volumes[0]     | MATCHES | NONE
                    spec.nodeName=n8                     | spec                | DIFFERS | NONE
                    """)
    void a_result_says_if_an_unknown_field_could_change_it(
            String where, String select, Verdict verdict, Gap gap) {
        Query.Result result = Query.parse("", where, select).apply(POD);

        assertThat(result.verdict()).isEqualTo(verdict);
        assertThat(result.gap()).isEqualTo(gap);
    }

    @Test
    void a_field_of_another_type_is_unknown() {
        int number = 4;

        assertThat(
                        Query.parse("", "spec.terminationGracePeriodSeconds", "")
                                .apply(pod(field(number, "text")))
                                .gap())
                .isEqualTo(Gap.UNKNOWN_FIELDS);
    }

    @Test
    void the_readable_form_says_that_it_lacks_fields() {
        KubernetesValue shown = KubernetesValues.decode(POD);

        assertThat(shown.json()).contains("\"nodeName\":\"n7\"");
        assertThat(shown.unknownFields()).isTrue();
        assertThat(KubernetesValues.decode(pod(field(10, "n7"))).unknownFields()).isFalse();
    }

    private static ByteString pod(ByteString spec) {
        return ByteString.copyFromUtf8("k8s\0")
                .concat(field(1, field(1, "v1").concat(field(2, "Pod"))))
                .concat(field(2, field(1, field(1, "web")).concat(field(2, spec))));
    }

    private static ByteString field(int number, String text) {
        return field(number, ByteString.copyFromUtf8(text));
    }

    private static ByteString field(int number, ByteString content) {
        return UnknownFieldSet.newBuilder()
                .addField(number, Field.newBuilder().addLengthDelimited(content).build())
                .build()
                .toByteString();
    }
}
