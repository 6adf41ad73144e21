package io.metastore.cli.etcdctl;

import static io.metastore.kubernetes.Samples.encrypted;
import static io.metastore.kubernetes.Samples.object;
import static io.metastore.kubernetes.Samples.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.metastore.Eventually;
import io.metastore.grpc.SoloServer;
import io.metastore.node.SoloMember;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Imports objects of Kubernetes into a real member. */
@Tag("slow")
final class ImportObjectsTest {
    private final StringBuilder export = new StringBuilder();
    private SoloServer server;
    private EtcdctlRun other;
    private EtcdctlRun importer;

    @BeforeEach
    void start() throws Exception {
        server = new SoloServer(new SoloMember());
        other = new EtcdctlRun(server.endpoint()).asMetastore();
        importer = new EtcdctlRun(server.endpoint()).asMetastore();
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    @CanIgnoreReturnValue
    private String ok(String command) {
        assertThat(other.run(command.split(" ", -1))).as(other::err).isZero();
        return other.out();
    }

    private void exported(String key, String value) {
        export.append(
                "{\"key\":\"%s\",\"value\":\"%s\"}\n".formatted(key, value.replace("\"", "\\\"")));
    }

    /** Puts what follows beyond the part of the input that is read ahead. */
    private void exportPadding() {
        for (int i = 0; i < 256; i++) {
            exported("/padding", "x".repeat(64 << 10));
        }
    }

    private int run(String command) {
        return importer.run(export.toString(), List.of(command.split(" ", -1)));
    }

    @Test
    void each_conflict_is_named_and_the_other_keys_are_written() {
        ok("put /r/deployments/shop/a " + object("new"));
        ok("put /r/persistentvolumeclaims/shop/a " + object("new-claim"));
        ok("put /r/secrets/shop/b " + encrypted("two"));
        ok("put /r/secrets/shop/same " + encrypted("two"));
        ok("put /r/services/specs/blog/web " + service("blog", "None", 30080));
        String before = ok("export /r/");
        exported("/r/deployments/shop/a", object("old"));
        exported("/r/persistentvolumeclaims/shop/a", object("old-claim"));
        exported("/r/pods/shop/a", object("pod", "old"));
        exported("/r/secrets/shop/a", encrypted("one"));
        exported("/r/secrets/shop/b", encrypted("two") + "-older");
        exported("/r/secrets/shop/same", encrypted("two"));
        exported("/r/services/specs/shop/web", service("shop", "None", 30080));
        exported("/plain", "1");

        assertThat(run("import --overwrite")).isOne();

        assertThat(importer.out().lines())
                .containsExactly(
                        "! /r/deployments/shop/a (recreated: it was created again since then)",
                        "! /r/persistentvolumeclaims/shop/a (volume: another claim or volume has this name now)",
                        "! /r/pods/shop/a (owner: its owner is left out)",
                        "! /r/secrets/shop/a (encryption: no present value in /r/secrets/ has its encryption key aescbc:v1:one)",
                        "! /r/secrets/shop/b (recreated: it cannot be read, and may have been created again)",
                        "! /r/services/specs/shop/web (address: blog/web has its node port 30080)");
        assertThat(importer.err())
                .contains("--override recreated")
                .endsWith(
                        "1 keys written, 1 existed already; 6 of Kubernetes' objects not imported\n");
        assertThat(ok("export /r/")).isEqualTo(before);
    }

    @Test
    void an_owner_that_is_not_overwritten_is_found_anywhere_in_the_input() {
        ok("put /r/replicasets/shop/a " + object("new"));
        exported("/r/pods/shop/a", object("pod", "old"));
        exportPadding();
        exported("/r/replicasets/shop/a", object("old"));

        assertThat(run("import")).isOne();

        assertThat(importer.out()).isEqualTo("! /r/pods/shop/a (owner: its owner is left out)\n");
        assertThat(ok("get --prefix /r/ --print-value-only").lines())
                .containsExactly(object("new"));
    }

    @Test
    void a_store_without_objects_takes_all_of_them() {
        ok("put /r/plain 1");
        exported("/r/pods/shop/a", object("pod"));
        exportPadding();
        exported("/r/secrets/shop/a", encrypted("one"));
        exported("/r/services/specs/shop/web", encrypted("one"));

        assertThat(run("import")).isZero();

        assertThat(importer.err()).isEqualTo("4 keys written, 0 existed already\n");
    }

    @Test
    void a_folder_that_the_user_may_not_read_does_not_count_as_empty() {
        List.of(
                        "user add root:r",
                        "role add root",
                        "user grant-role root root",
                        "user add shop:s",
                        "role add shop",
                        "role grant-permission shop readwrite /r/secrets/shop/ --prefix",
                        "user grant-role shop shop",
                        "auth enable")
                .forEach(this::ok);
        exported("/r/secrets/shop/a", encrypted("one"));

        assertThat(run("import --user shop:s")).isOne();

        assertThat(importer.out()).contains("(encryption: not all of /r/secrets/ can be read");
    }

    @Test
    void an_unknown_override_is_rejected_before_any_write() {
        exported("/plain", "1");

        assertThat(run("import --override all")).isNotZero();

        assertThat(importer.err()).contains("expected some of");
        assertThat(ok("export")).isEmpty();
    }

    @Test
    @Tag("real-time")
    void an_overridden_owner_comes_first_and_what_does_not_stay_is_named() throws Exception {
        ok("put /r/replicasets/shop/a " + object("new"));
        exported("/r/pods/shop/a", object("pod", "old"));
        exported("/r/replicasets/shop/a", object("old"));

        var exitCode =
                CompletableFuture.supplyAsync(() -> run("import --overwrite --override recreated"));
        Eventually.until("the pod is deleted again", () -> ok("del /r/pods/shop/a").equals("1\n"));

        assertThat(exitCode.get()).isOne();
        assertThat(importer.err())
                .contains(
                        "\"/r/pods/shop/a\" was written, and then deleted again", "1 keys written");
        assertThat(ok("get --prefix /r/ --rev 3 --print-value-only").lines())
                .containsExactly(object("old"));
    }
}
