package io.metastore.cli;

import io.metastore.api.EtcdVersion;
import io.metastore.level.Level;
import io.metastore.level.ThisProgram;

/** The version of this build. */
final class Version {
    private Version() {}

    /** The output of {@code metastore version}. Tools for etcd rely on the order of its lines. */
    static String text() {
        String commit = ThisProgram.commit();
        String sha = commit.isEmpty() ? "" : "Git SHA: " + commit + "\n";
        return "metastore Version: %s\netcd Version: %s\n%sJava Version: %s\nOS/Arch: %s/%s\nHighest Level: %d\n"
                .formatted(
                        ThisProgram.version(),
                        EtcdVersion.RELEASE,
                        sha,
                        System.getProperty("java.version"),
                        System.getProperty("os.name").toLowerCase(java.util.Locale.ROOT),
                        System.getProperty("os.arch"),
                        Level.HIGHEST.number());
    }
}
