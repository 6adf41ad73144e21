package io.metastore.app;

import io.metastore.api.MemberExitLine;
import io.metastore.log.LogLine;
import io.metastore.node.membership.DataMissingException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import org.jboss.logging.Logger;

/** Explains in one line why a server did not start. */
final class StartFailure {
    private static final int CAUSES_MAX = 20;

    private StartFailure() {}

    /** The fatal line, with the field that the operator reads. */
    static LogLine line(Throwable failure) {
        String text = "the server did not start: " + explain(failure);
        var line = new LogLine(Logger.Level.FATAL, text, Map.of(), Map.of());
        for (Throwable cause : StoppedRepair.causes(failure, null)) {
            if (cause instanceof DataMissingException missing) {
                return line.detail(
                        MemberExitLine.WITHOUT_DATA, Long.toHexString(missing.memberId()));
            }
        }
        return line;
    }

    /**
     * Returns the message of the first exception of our own in the chain of causes, or of the root
     * cause, because these are the most useful for users.
     */
    static String explain(Throwable failure) {
        Throwable reason = failure;
        for (int depth = 0;
                reason.getCause() != null && !isOurs(reason) && depth < CAUSES_MAX;
                depth++) {
            reason = reason.getCause();
        }
        String message = reason.getMessage();
        if (reason instanceof BindException) {
            return "address already in use: " + message;
        }
        if (reason instanceof FileSystemException file) {
            return explain(file);
        }
        boolean telling = message != null && !message.isBlank();
        return telling ? message : reason.getClass().getName();
    }

    /** The message of these exceptions is often just the path. */
    private static String explain(FileSystemException failure) {
        String why =
                failure instanceof AccessDeniedException
                        ? "permission denied"
                        : failure instanceof NoSuchFileException
                                ? "it does not exist"
                                : failure instanceof FileAlreadyExistsException
                                        ? "a file with that name already exists"
                                        : String.valueOf(failure.getReason());
        return failure.getFile() + ": " + why;
    }

    private static boolean isOurs(Throwable failure) {
        return failure.getClass().getName().startsWith("io.metastore.");
    }
}
