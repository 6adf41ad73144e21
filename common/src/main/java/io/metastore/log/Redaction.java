package io.metastore.log;

import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Keeps what clients and other members have sent out of the log. Libraries that decode it quote it
 * in their exceptions, with passwords and values, and in too many ways to recognize each. So none
 * of their exceptions is logged with its text.
 */
public final class Redaction {
    private static final List<String> DECODERS =
            List.of(
                    "io.netty.handler.",
                    "io.netty.util.",
                    "io.vertx.core.http.",
                    "io.vertx.core.json.",
                    "io.vertx.core.net.",
                    "io.vertx.ext.web.",
                    "io.grpc.",
                    "io.quarkus.vertx.",
                    "com.fasterxml.jackson.",
                    "com.google.common.io.",
                    "com.google.protobuf.");

    private static final List<String> JAVA = List.of("java.", "javax.", "jdk.", "sun.");

    private Redaction() {}

    /** A copy with the same types, stack traces and causes, but without such texts. */
    public static Throwable of(Throwable failure) {
        return copy(failure, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static Copy copy(Throwable failure, Set<Throwable> seen) {
        seen.add(failure);
        Throwable cause = failure.getCause();
        Copy ofCause = cause == null || seen.contains(cause) ? null : copy(cause, seen);
        // An exception often repeats the text of its cause.
        boolean withheld = isOfDecoder(failure) || (ofCause != null && ofCause.withheld);
        var copy = new Copy(withheld ? failure.getClass().getName() : failure.toString(), withheld);
        copy.initCause(ofCause);
        copy.setStackTrace(failure.getStackTrace());
        for (Throwable suppressed : failure.getSuppressed()) {
            if (!seen.contains(suppressed)) {
                copy.addSuppressed(copy(suppressed, seen));
            }
        }
        return copy;
    }

    /** Whether a decoder has thrown it, or a class of Java that a decoder has called. */
    private static boolean isOfDecoder(Throwable failure) {
        String thrower =
                Arrays.stream(failure.getStackTrace())
                        .map(StackTraceElement::getClassName)
                        .filter(name -> JAVA.stream().noneMatch(name::startsWith))
                        .findFirst()
                        .orElse(failure.getClass().getName());
        return DECODERS.stream().anyMatch(thrower::startsWith);
    }

    private static final class Copy extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean withheld;

        Copy(String text, boolean withheld) {
            super(text);
            this.withheld = withheld;
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // the text begins with the original's type
        public String toString() {
            return String.valueOf(getMessage());
        }
    }
}
