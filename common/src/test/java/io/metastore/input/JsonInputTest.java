package io.metastore.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class JsonInputTest {
    @Test
    void a_body_that_needs_much_more_memory_than_its_text_is_refused() {
        String few = "{\"operations\":[" + "{},".repeat(JsonInput.TOKENS_MAX / 3) + "{}]}";
        String many = "{\"operations\":[" + "{},".repeat(JsonInput.TOKENS_MAX / 2) + "{}]}";
        String deep = "{\"success\":[".repeat(60) + "]}".repeat(60);

        assertThat(parse(few).objects("operations")).hasSize(JsonInput.TOKENS_MAX / 3 + 1);
        assertThatThrownBy(() -> parse(many)).isInstanceOf(InvalidInputException.class);
        assertThatThrownBy(() -> parse(deep)).isInstanceOf(InvalidInputException.class);
    }

    @Test
    void an_incomplete_body_is_explained_without_details_of_the_parser() {
        assertThatThrownBy(() -> parse("{\n"))
                .isInstanceOfSatisfying(
                        InvalidInputException.class,
                        e ->
                                assertThat(e.reason())
                                        .isEqualTo(
                                                "the body is not valid JSON (line 2:1): Unexpected"
                                                        + " end-of-input: expected close marker for"
                                                        + " Object (start marker at line: 1, column:"
                                                        + " 1)"));
    }

    private static JsonInput parse(String text) {
        return JsonInput.parse(ByteString.copyFromUtf8(text));
    }
}
