package io.metastore.app.stop;

import io.metastore.disk.library.SystemLibrary;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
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
        try (Arena arena = Arena.ofConfined()) {
            String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
            MemorySegment arguments = arguments(arena);
            closeFilesOnExec();
            int error = SystemLibrary.call("execv", arena.allocateFrom(java), arguments);
            return "execv of %s failed with error %d".formatted(java, error);
        } catch (IOException | RuntimeException e) {
            return e.toString();
        }
    }

    /** In an encoding that keeps every byte. A null pointer ends them. */
    private static MemorySegment arguments(Arena arena) throws IOException {
        String line = Files.readString(SELF.resolve("cmdline"), StandardCharsets.ISO_8859_1);
        String[] words = line.substring(0, line.length() - 1).split("\0", -1);
        MemorySegment pointers = arena.allocate(ValueLayout.ADDRESS, words.length + 1L);
        for (int i = 0; i < words.length; i++) {
            MemorySegment word = arena.allocateFrom(words[i], StandardCharsets.ISO_8859_1);
            pointers.setAtIndex(ValueLayout.ADDRESS, i, word);
        }
        return pointers;
    }

    /** Java leaves them open, with their locks and ports. */
    private static void closeFilesOnExec() throws IOException {
        try (Stream<Path> open = Files.list(SELF.resolve("fd"))) {
            open.map(file -> Integer.valueOf(file.getFileName().toString()))
                    .filter(number -> number > STANDARD_ERROR)
                    .forEach(number -> SystemLibrary.call("fcntl", number, F_SETFD, FD_CLOEXEC));
        }
    }
}
