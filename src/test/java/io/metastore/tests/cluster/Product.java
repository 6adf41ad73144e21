package io.metastore.tests.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A server that is compatible with etcd 3.7. */
public enum Product {
    METASTORE("MetaStore") {
        @Override
        List<String> command() {
            return server(Program.command(HEAP));
        }

        @Override
        Tool restorer() {
            return Tool.METASTORE;
        }
    },
    ETCD("etcd") {
        @Override
        List<String> command() {
            return List.of(existing("etcd.binary").toString());
        }

        @Override
        Tool restorer() {
            return Tool.ETCDUTL;
        }
    };

    private static final String HEAP = "-Xmx512m";

    private final String title;

    Product(String title) {
        this.title = title;
    }

    /** The command before the flags of a member. */
    abstract List<String> command();

    /** The command that creates data directories from snapshots. */
    abstract Tool restorer();

    /** The selected products, in the given order. */
    public static List<Product> selected() {
        String names = System.getProperty("e2e.products", "metastore");
        return Arrays.stream(names.split(",", -1))
                .map(name -> valueOf(name.strip().toUpperCase(Locale.ROOT)))
                .toList();
    }

    /** The command before the flags of a member that runs a released MetaStore. */
    static List<String> release() {
        return server(Program.release(HEAP));
    }

    private static List<String> server(List<String> program) {
        List<String> command = new ArrayList<>(program);
        command.add("server");
        return command;
    }

    static Path existing(String property) {
        String value = System.getProperty(property);
        if (value == null || value.isBlank()) {
            throw new IllegalStateException("-D" + property + "=<path> is missing");
        }
        Path path = Path.of(value);
        if (!Files.isRegularFile(path)) {
            throw new IllegalStateException("-D" + property + " names no file: " + path);
        }
        return path;
    }

    @Override
    public String toString() {
        return title;
    }
}
