package io.metastore.cli.output;

import java.util.function.Supplier;

/**
 * The result of a tool, which has a text for each of its formats. Only the one that is printed is
 * made. Each ends with a line feed.
 */
public record TextAnswer(
        Supplier<String> asLines, Supplier<String> asTable, Supplier<String> asJson)
        implements Answer {
    @Override
    public void simple(Lines lines) {
        lines.text(asLines.get());
    }

    @Override
    public String tableText() {
        return asTable.get();
    }

    @Override
    public String json(boolean hex) {
        return asJson.get();
    }
}
