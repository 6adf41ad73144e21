package io.metastore.app.stop;

import com.sun.jna.Function;
import com.sun.jna.Native;
import com.sun.jna.StringArray;
import io.metastore.disk.library.SystemLibrary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Runs the command line of this process again, under the same process id. Quarkus starts only once
 * in a JVM, and a child process would escape the signals of whoever started this one. Java has no
 * call for this, so it uses execv(3). Linux only.
 */
public final class ProcessRestart {
    private static final Path SELF = Path.of("/proc/self");
    private static final int F_SETFD = 2;
    private static final int FD_CLOEXEC = 1;
    private static final int STANDARD_ERROR = 2;

    private ProcessRestart() {}

    /** Does not return if it succeeds. Otherwise it returns the reason. */
    public static String inPlace() {
        try {
            Function execv = SystemLibrary.function("execv");
            String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
            StringArray arguments = arguments();
            closeFilesOnExec(SystemLibrary.function("fcntl"));
            execv.invokeInt(new Object[] {java, arguments});
            return "execv of %s failed with error %d".formatted(java, Native.getLastError());
        } catch (IOException | RuntimeException | LinkageError e) {
            return e.toString();
        }
    }

    /** In an encoding that keeps every byte. */
    private static StringArray arguments() throws IOException {
        String line = Files.readString(SELF.resolve("cmdline"), StandardCharsets.ISO_8859_1);
        String[] words = line.substring(0, line.length() - 1).split("\0", -1);
        return new StringArray(words, StandardCharsets.ISO_8859_1.name());
    }

    /** Java leaves them open, with their locks and ports. */
    private static void closeFilesOnExec(Function fcntl) throws IOException {
        try (Stream<Path> open = Files.list(SELF.resolve("fd"))) {
            open.map(file -> Integer.valueOf(file.getFileName().toString()))
                    .filter(number -> number > STANDARD_ERROR)
                    .forEach(number -> fcntl.invokeInt(new Object[] {number, F_SETFD, FD_CLOEXEC}));
        }
    }
}
