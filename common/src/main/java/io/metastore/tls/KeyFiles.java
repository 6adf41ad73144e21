package io.metastore.tls;

import java.nio.file.Path;

/**
 * Files in PEM format.
 *
 * @param certificate a certificate, followed by those of the authorities between it and the root
 * @param key its private key, without a password
 */
public record KeyFiles(Path certificate, Path key) {}
