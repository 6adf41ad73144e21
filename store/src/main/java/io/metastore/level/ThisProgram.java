package io.metastore.level;

import io.metastore.api.admin.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** What the build has recorded about this program. */
public final class ThisProgram {
    private static final Properties BUILD = read();

    private ThisProgram() {}

    /** The version of MetaStore. */
    public static String version() {
        return BUILD.getProperty("version");
    }

    /** The commit that it was built from; empty if the build did not know it. */
    public static String commit() {
        String commit = BUILD.getProperty("commit");
        // Without a commit, the build leaves the placeholder.
        return commit.startsWith("$") ? "" : commit;
    }

    public static Program describe() {
        return Program.newBuilder()
                .setVersion(version())
                .setCommit(commit())
                .setHighestLevel(Level.HIGHEST.number())
                .build();
    }

    private static Properties read() {
        var build = new Properties();
        try (InputStream file = ThisProgram.class.getResourceAsStream("program.properties")) {
            build.load(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return build;
    }
}
