package io.metastore.kubernetes;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Translates the CBOR in which Kubernetes can store custom resources to JSON. Any thread. */
public final class CborObjects {
    /** The tag by which CBOR describes itself. Kubernetes begins each object with it. */
    private static final ByteString PREFIX = ByteString.fromHex("d9d9f7");

    /** Kubernetes writes texts as bytes, and marks real bytes with this tag. */
    private static final int TAG_BASE64 = 22;

    /** Allows references to texts, with which a small value could fill the heap. */
    private static final int TAG_REFERENCES = 256;

    /** Only a value in CBOR pays for loading the library. */
    private static final class Factories {
        static final CBORFactory CBOR =
                CBORFactory.builder().disable(JsonFactory.Feature.INTERN_FIELD_NAMES).build();
        static final JsonFactory JSON = new JsonFactory();
    }

    private CborObjects() {}

    /**
     * Null unless the value is one object in the CBOR of Kubernetes.
     *
     * @throws StreamConstraintsException if it is too deep
     */
    public static @Nullable ByteString toJson(ByteString value) throws StreamConstraintsException {
        if (!value.startsWith(PREFIX)) {
            return null;
        }
        ByteString.Output text = ByteString.newOutput();
        try (CBORParser cbor = Factories.CBOR.createParser(value.toByteArray());
                JsonGenerator json = Factories.JSON.createGenerator(text)) {
            if (cbor.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            do {
                copy(cbor, json);
            } while (!cbor.getParsingContext().inRoot() && cbor.nextToken() != null);
            if (cbor.nextToken() != null) {
                return null;
            }
        } catch (StreamConstraintsException tooDeep) {
            throw tooDeep;
        } catch (IOException | NumberFormatException | ArithmeticException damaged) {
            return null;
        }
        return text.toByteString();
    }

    private static void copy(CBORParser cbor, JsonGenerator json) throws IOException {
        if (cbor.getCurrentTags().contains(TAG_REFERENCES)) {
            throw new IOException("Kubernetes writes no references");
        }
        JsonToken token = cbor.currentToken();
        if (token == JsonToken.VALUE_EMBEDDED_OBJECT
                && !cbor.getCurrentTags().contains(TAG_BASE64)) {
            json.writeString(new String(cbor.getBinaryValue(), StandardCharsets.UTF_8));
        } else if (token == JsonToken.VALUE_NUMBER_FLOAT) {
            // Kubernetes shortens a double to a float only if this keeps its value.
            json.writeNumber(cbor.getDoubleValue());
        } else {
            json.copyCurrentEvent(cbor);
        }
    }
}
