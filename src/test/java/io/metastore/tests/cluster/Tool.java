package io.metastore.tests.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The command-line tools. Those of etcd are next to its binary. */
public enum Tool {
    ETCDCTL {
        @Override
        List<String> command() {
            return List.of(besideEtcd("etcdctl"));
        }
    },
    ETCDUTL {
        @Override
        List<String> command() {
            return List.of(besideEtcd("etcdutl"));
        }
    },
    METASTORE {
        @Override
        List<String> command() {
            return Program.command();
        }
    },
    /** A released MetaStore. */
    RELEASE {
        @Override
        List<String> command() {
            return Program.release();
        }
    };

    private static final int SECONDS_MAX = 240;

    abstract List<String> command();

    private static String besideEtcd(String name) {
        Path tool = Product.existing("etcd.binary").resolveSibling(name);
        if (!Files.isExecutable(tool)) {
            throw new IllegalStateException("there is no " + tool + " beside the etcd binary");
        }
        return tool.toString();
    }

    /** Runs the tool, which must succeed, and returns its whole output. */
    public String run(List<String> arguments) {
        return run(arguments, Redirect.PIPE, null);
    }

    /** The same with a file as its standard input. */
    public String runFrom(Path input, List<String> arguments) {
        return run(arguments, Redirect.from(input.toFile()), null);
    }

    /** The same with a file as its standard output. Returns its error output. */
    public String runInto(Path result, List<String> arguments) {
        return run(arguments, Redirect.PIPE, result);
    }

    /** Starts a command that keeps running. The caller ends it. */
    public Process start(Path log, List<String> arguments) throws IOException {
        return start(log, arguments, Map.of());
    }

    public Process start(Path log, List<String> arguments, Map<String, String> variables)
            throws IOException {
        List<String> whole = new ArrayList<>(command());
        whole.addAll(arguments);
        var builder = new ProcessBuilder(whole);
        builder.environment().putAll(variables);
        return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    private String run(List<String> arguments, Redirect input, @Nullable Path result) {
        List<String> whole = new ArrayList<>(command());
        whole.addAll(arguments);
        try {
            Path output = Files.createTempFile("metastore-tool-", ".txt");
            Process process =
                    new ProcessBuilder(whole)
                            .redirectInput(input)
                            .redirectErrorStream(result == null)
                            .redirectError(output.toFile())
                            .redirectOutput((result == null ? output : result).toFile())
                            .start();
            boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
            process.destroyForcibly();
            String said = Files.readString(output, StandardCharsets.UTF_8);
            Files.delete(output);
            if (!ended || process.exitValue() != 0) {
                throw new AssertionError(
                        String.join(" ", whole)
                                + (ended ? " ended with " + process.exitValue() : " did not end")
                                + ":\n"
                                + said);
            }
            return said;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
