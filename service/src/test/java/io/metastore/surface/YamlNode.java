package io.metastore.surface;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.yaml.snakeyaml.Yaml;

/** Reads YAML as a tree. */
final class YamlNode {
    private YamlNode() {}

    static JsonNode read(Path file) throws IOException {
        return parse(Files.readString(file));
    }

    static JsonNode parse(String text) {
        Object document = new Yaml().load(text);
        return new ObjectMapper().valueToTree(document);
    }
}
