package io.metastore.s3;

import io.metastore.text.Reasons;
import io.metastore.text.TextInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.SdkSystemSetting;

/**
 * Keys in files, as Kubernetes mounts a secret. They are read for each request, so renewed ones are
 * used at once. Each file that is named replaces the variable of the SDK. Any thread.
 */
final class FileCredentials implements AwsCredentialsProvider {
    private static final int READS_MAX = 4;

    static boolean areNamed() {
        return Stream.of(
                        StoreVariable.AWS_ACCESS_KEY_ID_FILE,
                        StoreVariable.AWS_SECRET_ACCESS_KEY_FILE,
                        StoreVariable.AWS_SESSION_TOKEN_FILE)
                .anyMatch(variable -> variable.file().isPresent());
    }

    /** Reads until it gets the same twice, because a renewal between two files mixes the keys. */
    @Override
    public AwsCredentials resolveCredentials() {
        AwsCredentials last = read();
        for (int reads = 1; reads < READS_MAX; reads++) {
            AwsCredentials next = read();
            if (next.equals(last)) {
                break;
            }
            last = next;
        }
        return last;
    }

    private static AwsCredentials read() {
        String id =
                required(StoreVariable.AWS_ACCESS_KEY_ID_FILE, SdkSystemSetting.AWS_ACCESS_KEY_ID);
        String secret =
                required(
                        StoreVariable.AWS_SECRET_ACCESS_KEY_FILE,
                        SdkSystemSetting.AWS_SECRET_ACCESS_KEY);
        String token =
                StoreVariable.AWS_SESSION_TOKEN_FILE
                        .file()
                        .map(file -> Files.notExists(file) ? "" : value(file))
                        .orElseGet(() -> value(SdkSystemSetting.AWS_SESSION_TOKEN));
        return token.isEmpty()
                ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, token);
    }

    private static String required(StoreVariable named, SdkSystemSetting plain) {
        Path file = named.file().orElse(null);
        String value = file == null ? value(plain) : value(file);
        if (value.isEmpty()) {
            throw new ObjectStoreException(
                    file == null ? named + " is not set" : file + " is empty");
        }
        return value;
    }

    private static String value(SdkSystemSetting variable) {
        return variable.getStringValue().orElse("").strip();
    }

    private static String value(Path file) {
        try {
            List<String> lines =
                    TextInput.lines(file).stream().filter(line -> !line.isBlank()).toList();
            // Java would refuse such a header, with a message that shows it.
            if (lines.size() > 1) {
                throw new ObjectStoreException(
                        file + " has several lines; expected only the value");
            }
            return lines.isEmpty() ? "" : lines.get(0).strip();
        } catch (IOException e) {
            throw new ObjectStoreException("cannot read " + Reasons.of(file, e));
        }
    }
}
