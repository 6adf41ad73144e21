package io.metastore.rest.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import io.metastore.kubernetes.KubernetesValue;
import io.metastore.kubernetes.KubernetesValues;
import java.io.IOException;
import java.util.Locale;

/** Writes the readable form of a value that Kubernetes has stored. */
public final class KubernetesJson {
    private KubernetesJson() {}

    /** Writes the field {@code kubernetes} if the value needs translation. May take some time. */
    public static void write(JsonGenerator json, ByteString value) throws IOException {
        KubernetesValue decoded = KubernetesValues.decode(value);
        if (decoded == null) {
            return;
        }
        json.writeObjectFieldStart("kubernetes");
        json.writeStringField(
                "form", decoded.form().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        if (decoded.unknownFields()) {
            json.writeBooleanField("unknownFields", true);
        }
        json.writeFieldName("object");
        json.writeRawValue(decoded.json());
        json.writeEndObject();
    }
}
