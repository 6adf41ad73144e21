package io.metastore.undo.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.metastore.kubernetes.Samples;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OwnerEditsTest {
    private static final List<String> SET = List.of("set");
    private static final String REFERENCE =
            "{'apiVersion':'apps/v1','kind':'ReplicaSet','name':'web','uid':'set','controller':true,'blockOwnerDeletion':true}";
    private static final ByteString OWNED =
            json(
                    "{'apiVersion':'v1','metadata':{'uid':'a','ownerReferences':["
                            + REFERENCE
                            + "]}}");

    private static ByteString json(String text) {
        return ByteString.copyFromUtf8(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pod", "deployment", "secret", "service"})
    void a_value_of_an_api_server_keeps_all_other_bytes(String name) throws IOException {
        try (var file = Samples.class.getResourceAsStream(name + ".value")) {
            ByteString value = ByteString.readFrom(file);

            ObjectFields<?> owned = ObjectFields.of(value);
            var reference =
                    UnknownFieldSet.newBuilder()
                            .addField(
                                    4,
                                    ProtobufFields.fieldOf(
                                            ByteString.copyFromUtf8(SET.iterator().next())));
            ((ProtobufFields) owned)
                    .setItems(
                            ObjectFields.Items.OWNERS,
                            Map.of("", ProtobufFields.fieldOf(reference.build().toByteString())));
            owned.setGeneration(99);

            ByteString linked = OwnerEdits.with(value, owned.value(), SET);

            assertThat(StoredObject.of(linked, 1).owners()).containsAll(SET);
            assertThat(OwnerEdits.without(linked, SET)).isEqualTo(value);
        }
    }

    @Test
    void json_keeps_its_numbers_texts_and_other_owners() {
        String value =
                "{'metadata':{'ownerReferences':[{'uid':'b'}%s]},'spec':[9007199254740993,0.1234567890123456789,1.0,'é\\n']}";

        ByteString linked = OwnerEdits.with(json(value.formatted("")), OWNED, SET);

        assertThat(linked).isEqualTo(json(value.formatted("," + REFERENCE)));
        assertThat(OwnerEdits.without(linked, SET)).isEqualTo(json(value.formatted("")));
    }

    @Test
    void cbor_becomes_json_and_is_as_it_was_if_nobody_has_changed_it() {
        ByteString cbor =
                ByteString.fromHex("d9d9f7a1")
                        .concat(json("Hmetadata"))
                        .concat(ByteString.fromHex("a1"))
                        .concat(json("OownerReferences"))
                        .concat(ByteString.fromHex("81a1"))
                        .concat(json("CuidCset"));

        ByteString unlinked = OwnerEdits.without(cbor, SET);

        assertThat(unlinked).isEqualTo(json("{'metadata':{}}"));
        assertThat(OwnerEdits.with(unlinked, cbor, SET)).isEqualTo(cbor);
    }
}
