package io.metastore.cli.tool;

import picocli.CommandLine.Option;

/** The output format, with etcdctl's flag. */
public final class OutputOptions {
    /** Output formats. */
    public enum Form {
        /** Plain lines, like etcd's tools. */
        simple,
        /** A table. */
        table,
        /** A JSON object on one line. */
        json
    }

    @Option(
            names = {"-w", "--write-out"},
            paramLabel = "<form>",
            defaultValue = "simple",
            description = "Output format: simple, table or json (simple).")
    private Form form = Form.simple;

    /** The chosen format. */
    public Form form() {
        return form;
    }
}
