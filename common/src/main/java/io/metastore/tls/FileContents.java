package io.metastore.tls;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * What several files contained at one moment. Equal if the contents are.
 *
 * @param failure why a file cannot be read; empty if all could
 */
public record FileContents(Map<Path, ByteBuffer> contents, String failure) {
    /** More than any list of authorities needs; protects the heap from a wrong path. */
    private static final long FILE_BYTES_MAX = 64L * 1024 * 1024;

    public FileContents {
        contents = Map.copyOf(contents);
    }

    public static FileContents read(Collection<Path> files) {
        Map<Path, ByteBuffer> contents = new HashMap<>();
        for (Path file : files) {
            try {
                if (Files.size(file) > FILE_BYTES_MAX) {
                    return failed(file, "it is larger than " + FILE_BYTES_MAX + " bytes");
                }
                contents.put(file, ByteBuffer.wrap(Files.readAllBytes(file)).asReadOnlyBuffer());
            } catch (IOException e) {
                return failed(file, reason(e));
            }
        }
        return new FileContents(contents, "");
    }

    private static FileContents failed(Path file, String reason) {
        return new FileContents(Map.of(), "cannot read %s: %s".formatted(file, reason));
    }

    private static String reason(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "no such file";
        }
        return failure instanceof AccessDeniedException
                ? "permission denied"
                : String.valueOf(failure.getMessage());
    }

    /**
     * The bytes of one file, the caller's own.
     *
     * @throws UnusableCertificateException if one of the files could not be read
     */
    byte[] of(Path file) {
        ByteBuffer content = contents.get(file);
        if (content == null) {
            throw new UnusableCertificateException(failure);
        }
        byte[] bytes = new byte[content.remaining()];
        content.duplicate().get(bytes);
        return bytes;
    }
}
