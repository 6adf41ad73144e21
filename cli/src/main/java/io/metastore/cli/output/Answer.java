package io.metastore.cli.output;

import com.google.protobuf.Message;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.tool.TextTable;
import java.util.List;

/** The result of a command, in the formats that {@link Output} prints. */
public interface Answer {
    /** The response itself, for the formats {@code json} and {@code protobuf}. */
    default Message message() {
        throw unsupported("protobuf");
    }

    /** Short lines for people. */
    void simple(Lines lines);

    /** One line for each field. */
    default void fields(Lines lines) {
        throw unsupported("fields");
    }

    default byte[] protobuf() {
        return message().toByteArray();
    }

    /** The headings, followed by the rows. */
    default List<List<String>> table() {
        throw unsupported("table");
    }

    /** The table with its borders. */
    default String tableText() {
        return TextTable.of(table(), true);
    }

    /** The values without anything between them. */
    default byte[] raw() {
        throw unsupported("raw");
    }

    /**
     * One line of JSON.
     *
     * @param hex whether member IDs are shown in hexadecimal
     */
    default String json(boolean hex) {
        return GoJson.line(message());
    }

    /** The failure of a response that does not have a format. */
    static CommandFailure unsupported(String format) {
        return new CommandFailure(ExitCode.BAD_FEATURE, format + " not supported as output format");
    }
}
