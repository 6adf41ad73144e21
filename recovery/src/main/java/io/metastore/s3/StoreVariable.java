package io.metastore.s3;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.utils.SystemSetting;

/** Variables that the SDK does not know. As with its own, a system property comes first. */
enum StoreVariable implements SystemSetting {
    AWS_CA_BUNDLE("aws.caBundle"),
    AWS_ACCESS_KEY_ID_FILE("aws.accessKeyIdFile"),
    AWS_SECRET_ACCESS_KEY_FILE("aws.secretAccessKeyFile"),
    AWS_SESSION_TOKEN_FILE("aws.sessionTokenFile");

    private final String property;

    StoreVariable(String property) {
        this.property = property;
    }

    /** The file that the variable names; empty if it is not set, or blank. */
    Optional<Path> file() {
        return getStringValue().filter(name -> !name.isBlank()).map(Path::of);
    }

    @Override
    public String property() {
        return property;
    }

    @Override
    public String environmentVariable() {
        return name();
    }

    @Override
    public @Nullable String defaultValue() {
        return null;
    }
}
