package io.metastore.tls.issue;

import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/**
 * Writes certificates and keys in PEM format. Each file appears at once with its whole content, so
 * that a member that reads it at the same time never sees a part.
 */
public final class PemFiles {
    private static final Set<PosixFilePermission> FOR_OWNER =
            PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> FOR_ALL =
            PosixFilePermissions.fromString("rw-r--r--");

    private PemFiles() {}

    /**
     * Writes a certificate and its key. Only the owner of the process can read the key.
     *
     * @param replace whether existing files are replaced
     * @throws FileAlreadyExistsException if there is one, and it is not to be replaced
     */
    public static void write(KeyFiles files, Identity identity, boolean replace)
            throws IOException {
        if (!replace) {
            requireNew(files.certificate());
            requireNew(files.key());
        }
        write(files.key(), FOR_OWNER, List.of(new JcaPKCS8Generator(identity.key(), null)));
        write(files.certificate(), FOR_ALL, identity.chain());
    }

    /** Writes certificates without keys, replacing an existing file. */
    public static void write(Path file, List<X509Certificate> certificates) throws IOException {
        write(file, FOR_ALL, certificates);
    }

    private static void requireNew(Path file) throws FileAlreadyExistsException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
    }

    private static void write(Path file, Set<PosixFilePermission> permissions, List<?> objects)
            throws IOException {
        StringWriter text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            for (Object object : objects) {
                writer.writeObject(object);
            }
        }
        Path directory = file.toAbsolutePath().getParent();
        Files.createDirectories(directory);
        // Only the owner can read a temporary file.
        Path part = Files.createTempFile(directory, file.getFileName().toString(), ".part");
        try {
            Files.writeString(part, text.toString());
            Files.setPosixFilePermissions(part, permissions);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
