package io.metastore.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import org.jboss.logmanager.LogContext;
import org.jboss.logmanager.Logger;
import org.jboss.logmanager.handlers.OutputStreamHandler;
import org.jspecify.annotations.Nullable;

/**
 * Configures the log of the process before anything else starts, so that all lines have the
 * configured layout, including those that libraries print.
 */
public final class LogOutputs {
    /**
     * Keeps references to the loggers, because the log manager drops the levels of unreferenced
     * ones.
     */
    private static final List<Logger> CATEGORIES = new ArrayList<>();

    private LogOutputs() {}

    /**
     * Installs the outputs for the rest of the process.
     *
     * @throws IOException if a file cannot be written
     */
    public static synchronized void install(LogSettings settings) throws IOException {
        List<Handler> handlers = new ArrayList<>();
        handlers.add(LineCounts.ofThisProcess());
        if (settings.stdout()) {
            handlers.add(handler(new FileOutputStream(FileDescriptor.out), settings));
        }
        if (settings.stderr()) {
            handlers.add(handler(new FileOutputStream(FileDescriptor.err), settings));
        }
        for (Path file : settings.files()) {
            handlers.add(handler(open(file, settings.rotation()), settings));
        }
        Levels.of(settings.level()).forEach((name, level) -> category(name).setLevel(level));
        if (!settings.isDebug()) {
            category(Levels.CONSENSUS_NODE)
                    .setFilter(record -> Levels.isError(String.valueOf(record.getMessage())));
        }
        // This replaces a handler that would buffer all lines until Quarkus has started.
        LogContext.getLogContext().getLogger("").setHandlers(handlers.toArray(new Handler[0]));
        System.setOut(PrintedLines.as("stdout"));
        System.setErr(PrintedLines.as("stderr"));
    }

    /** Stops logging connection errors, because the process is stopping. */
    public static synchronized void ending() {
        category("io.netty").setLevel(Level.OFF);
        category("io.vertx").setLevel(Level.OFF);
    }

    private static Logger category(String name) {
        Logger logger = LogContext.getLogContext().getLogger(name);
        CATEGORIES.add(logger);
        return logger;
    }

    private static OutputStreamHandler handler(OutputStream out, LogSettings settings) {
        boolean debug = settings.isDebug();
        var handler =
                new OutputStreamHandler(
                        out, settings.json() ? new JsonLayout(debug) : new TextLayout(debug));
        handler.setAutoFlush(true);
        return handler;
    }

    private static OutputStream open(Path file, @Nullable Rotation rotation) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        return rotation == null
                ? Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                : new RotatedFile(file, rotation, Clock.systemUTC());
    }
}
