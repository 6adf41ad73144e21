package io.metastore.cli.tool;

import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.Flag;

/** The output formats of tools. */
public enum Form {
    /** Plain lines, like etcd's tools. */
    simple,
    /** A table. */
    table,
    /** A JSON object on one line. */
    json;

    public static final Flag FLAG =
            Flag.choice("write-out", "simple", Form.class, "Output format.").or('w').ofEtcdctl();

    public static Form of(Arguments arguments) {
        return valueOf(arguments.text(FLAG.name()));
    }
}
