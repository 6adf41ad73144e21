package io.metastore.cli.etcdctl.transfer;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.input.InvalidInputException;
import io.metastore.input.JsonInput;
import io.metastore.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * Reads keys from JSON, one at a time: the objects that {@code export} and the lists of the HTTP
 * interface consist of, or the array of {@code consul kv export}.
 */
final class ExportedKeys {
    static final String SOURCE = "standard input";

    private static final String FLAGS = "flags";
    private static final String EXPECTED =
            "expected an object such as {\"key\":\"a\",\"value\":\"b\"}";
    private static final ObjectMapper JSON =
            JsonMapper.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
                    .build();

    private final InputStream in;
    private final boolean ignoresFlags;
    private final boolean allowsEmpty;

    /** Where the object that is being read begins; 0 between objects. */
    private long line;

    /**
     * A key and its value.
     *
     * @param line where its object begins
     * @param leased whether it had a lease when it was exported
     */
    record Entry(ByteString key, ByteString value, long line, boolean leased) {
        int bytes() {
            return key.size() + value.size();
        }
    }

    ExportedKeys(InputStream in, boolean ignoresFlags, boolean allowsEmpty) {
        this.in = in;
        this.ignoresFlags = ignoresFlags;
        this.allowsEmpty = allowsEmpty;
    }

    /**
     * Passes on the keys in the order of the input.
     *
     * @throws CommandFailure with the line and the cause, at the first thing that is wrong
     */
    void forEach(Consumer<Entry> receiver) {
        // The parser's own decoders replace invalid bytes, and reject a file that has only a mark.
        try (JsonParser json = JSON.createParser(new TextInput(in))) {
            readAll(json, receiver);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.INVALID_INPUT, "cannot read %s: %s".formatted(SOURCE, e.getMessage()));
        }
    }

    private void readAll(JsonParser json, Consumer<Entry> receiver) {
        try {
            if (json.nextToken() == null && !allowsEmpty) {
                throw new CommandFailure(
                        ExitCode.INVALID_INPUT,
                        "standard input is empty, as after an export that has failed; if the export may have no keys, add --allow-empty");
            }
            for (JsonToken token = json.currentToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.START_ARRAY) {
                    while (json.nextToken() != JsonToken.END_ARRAY) {
                        read(json, true, receiver);
                    }
                } else {
                    read(json, false, receiver);
                }
            }
        } catch (JsonProcessingException e) {
            throw invalid(json, "not valid JSON: " + JsonInput.reason(e));
        } catch (InvalidInputException e) {
            throw invalid(e.reason());
        } catch (IOException e) {
            throw invalid(json, String.valueOf(e.getMessage()));
        }
    }

    private void read(JsonParser json, boolean inArray, Consumer<Entry> receiver)
            throws IOException {
        line = json.currentTokenLocation().getLineNr();
        if (!json.isExpectedStartObjectToken()) {
            throw invalid(EXPECTED);
        }
        JsonNode object = JSON.readTree(json);
        JsonInput fields = JsonInput.of(object);
        boolean endsList = object.path("end").booleanValue();
        if (!endsList || fields.has("key") || fields.has("key64")) {
            ByteString key = fields.requiredBytes("key");
            if (key.isEmpty()) {
                throw invalid("the key is empty");
            }
            receiver.accept(
                    new Entry(key, value(object, inArray), line, object.hasNonNull("lease")));
        }
        line = 0;
    }

    /** Consul's values look like text, so only their surroundings tell that they are base64. */
    private ByteString value(JsonNode object, boolean inArray) {
        JsonInput fields = JsonInput.of(object);
        if (fields.has("value64") || (!inArray && !fields.has(FLAGS))) {
            return fields.requiredBytes("value");
        }
        if (!inArray || !fields.has(FLAGS)) {
            throw invalid(
                    "it is unclear whether the value is text or base64. Give Consul's export"
                            + " unchanged, or else one object in each line, without \"flags\", with"
                            + " text in \"value\" or base64 in \"value64\"");
        }
        if (!ignoresFlags && object.get(FLAGS).asDouble(1) != 0) {
            throw invalid(
                    "this key has flags, which cannot be stored; --ignore-flags imports the keys"
                            + " without them");
        }
        try {
            return ByteString.copyFrom(Base64.getDecoder().decode(fields.requiredText("value")));
        } catch (IllegalArgumentException notBase64) {
            throw invalid("field \"value\" is not base64, as it is in Consul's export");
        }
    }

    private CommandFailure invalid(JsonParser json, String reason) {
        if (line == 0) {
            line = json.currentLocation().getLineNr();
        }
        return invalid(reason);
    }

    private CommandFailure invalid(String reason) {
        return new CommandFailure(ExitCode.INVALID_INPUT, reason).at(SOURCE, line);
    }
}
