package io.metastore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The SDK reads each of its variables from a system property first. The container always has an
 * identity here, which must be used only if no other is configured.
 */
final class ObjectStoreTest {
    private static final String ROLE = "arn:aws:iam::123456789012:role/backup";
    private static final String PROFILES =
            """
            [profile keys]
            aws_access_key_id = keys
            aws_secret_access_key = s
            [profile role]
            role_arn = %s
            source_profile = keys
            [profile region]
            region = eu-west-1
            [profile sso]
            sso_session = test
            sso_account_id = 123456789012
            sso_role_name = backup
            [sso-session test]
            sso_region = eu-west-1
            sso_start_url = http://127.0.0.1/start
            """
                    .formatted(ROLE);

    @TempDir Path directory;

    private final Map<String, String> before = new HashMap<>();
    private FakeAws aws;

    @BeforeEach
    void start() throws IOException {
        aws = new FakeAws();
        set("aws.disableEc2Metadata", "true");
        set("aws.endpointUrl", aws.endpoint());
        set("aws.endpointUrlSts", aws.endpoint());
        set("aws.region", "eu-west-1");
        set("aws.containerCredentialsFullUri", aws.endpoint() + "/container");
        set("aws.configFile", Files.writeString(directory.resolve("config"), PROFILES));
        set("aws.sharedCredentialsFile", directory.resolve("none"));
        set("aws.profile", "default");
        set("aws.accessKeyId", "");
        set("aws.secretAccessKey", "");
        set("aws.webIdentityTokenFile", "");
        set("aws.roleArn", "");
    }

    @AfterEach
    void stop() {
        aws.close();
        before.forEach(
                (name, value) -> {
                    if (value == null) {
                        System.clearProperty(name);
                    } else {
                        System.setProperty(name, value);
                    }
                });
    }

    @Test
    void a_web_identity_is_exchanged_for_its_role() throws IOException {
        useWebIdentity();

        save("backups");

        assertThat(aws.keys).containsOnly("AssumeRoleWithWebIdentity");
    }

    @Test
    void a_rejected_web_identity_is_explained_and_not_replaced() throws IOException {
        useWebIdentity();
        aws.rejectsRoles = true;

        assertThatThrownBy(() -> save("backups"))
                .isInstanceOf(ObjectStoreException.class)
                .hasMessageContainingAll(
                        "AWS_WEB_IDENTITY_TOKEN_FILE", "Not authorized to perform sts:AssumeRole");
        assertThat(aws.keys).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"keys, keys", "role, AssumeRole", "region, container", "default, container"})
    void a_profile_decides_the_identity_if_it_has_one(String profile, String key) {
        set("aws.profile", profile);

        save("backups");

        assertThat(aws.keys).containsOnly(key);
    }

    @ParameterizedTest
    @CsvSource({
        "aws.profile, role, Not authorized to perform sts:AssumeRole",
        "aws.profile, sso, token",
        "aws.profile, misspelled, misspelled",
        "aws.accessKeyId, lonely, AWS_SECRET_ACCESS_KEY",
        "aws.roleArn, " + ROLE + ", AWS_WEB_IDENTITY_TOKEN_FILE"
    })
    void an_identity_that_fails_is_not_replaced(String setting, String value, String explanation) {
        set(setting, value);
        aws.rejectsRoles = true;

        assertThatThrownBy(() -> save("backups"))
                .isInstanceOf(ObjectStoreException.class)
                .hasMessageContainingAll("there are no credentials", explanation)
                .hasMessageNotContaining("class path");
        assertThat(aws.keys).isEmpty();
    }

    @Test
    void an_upload_that_was_completed_by_an_earlier_attempt_has_succeeded() {
        aws.completion = FakeAws.Completion.DONE_BEFORE;

        assertThatCode(() -> save("backups")).doesNotThrowAnyException();
    }

    @Test
    void an_older_object_is_not_taken_for_an_upload_that_is_gone() {
        aws.completion = FakeAws.Completion.ABORTED;

        assertThatThrownBy(() -> save("backups")).hasMessageContaining("NoSuchUpload");
    }

    @Test
    void a_denied_request_shows_the_permission_that_the_store_misses() {
        aws.lacksKmsKey = true;

        assertThatThrownBy(() -> save("backups"))
                .hasMessageContaining("not authorized: kms:GenerateDataKey");
    }

    @ParameterizedTest
    @CsvSource({"backups, 1", "backups--euw1-az1--x-s3, 0"})
    void parts_have_an_md5_except_in_directory_buckets(String bucket, int digests) {
        save(bucket);

        assertThat(aws.partDigests).hasSize(digests);
    }

    private void useWebIdentity() throws IOException {
        set("aws.roleArn", ROLE);
        set("aws.webIdentityTokenFile", Files.writeString(directory.resolve("token"), "token"));
    }

    private void save(String bucket) {
        try (ObjectStore store = ObjectStore.open(new StoreSettings(aws.endpoint(), null, null));
                ObjectUpload upload = store.upload(new ObjectLocation(bucket, "a.db"), 1)) {
            upload.write(ByteBuffer.allocate(1));
            upload.complete();
        }
    }

    private void set(String property, Object value) {
        if (!before.containsKey(property)) {
            before.put(property, System.getProperty(property));
        }
        System.setProperty(property, value.toString());
    }
}
