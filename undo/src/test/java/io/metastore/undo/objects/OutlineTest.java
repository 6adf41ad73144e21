package io.metastore.undo.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import org.junit.jupiter.api.Test;

class OutlineTest {
    private static KeyValue widget(String metadata) {
        String json =
                "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":{\"uid\":\"w\",\"labels\":{\"app\":\"shop\"}%s},\"spec\":{\"size\":\"large\"}}";
        return KeyValue.newBuilder()
                .setValue(ByteString.copyFromUtf8(json.formatted(metadata)))
                .build();
    }

    @Test
    void an_object_with_an_owner_keeps_only_what_ties_it_to_others() {
        KeyValue outline = Outline.of(widget(",\"ownerReferences\":[{\"uid\":\"boss\"}]"));

        assertThat(StoredObject.of(outline).owners()).containsExactly("boss");
        assertThat(outline.getValue().toStringUtf8()).contains("shop").doesNotContain("large");
    }

    @Test
    void an_object_without_one_stays_whole() {
        assertThat(Outline.of(widget(""))).isEqualTo(widget(""));
    }
}
