package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.metastore.Eventually;
import io.metastore.grpc.SoloServer;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way back, with a real member. */
@Tag("slow")
final class UndoTest {
    private SoloServer server;
    private EtcdctlRun script;

    @BeforeEach
    void start() throws Exception {
        server = new SoloServer();
        script = new EtcdctlRun(server.endpoint()).asMetastore();
        ok("put /config/a 1");
        ok("put /config/b 2");
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    private int run(String command) {
        return script.run(command.split(" ", -1));
    }

    @CanIgnoreReturnValue
    private String ok(String command) {
        assertThat(run(command)).as("%s: %s", command, script.err()).isZero();
        return script.out();
    }

    private String latestTime() {
        return ok("undo /config/ -wjson").replaceAll("(?s).*?\"time\":\"(.*?)\".*", "$1");
    }

    @Test
    void deletions_are_listed_first_and_a_script_needs_yes() {
        ok("del --prefix /config/");
        ok("put /config/c 3");

        assertThat(
                        ok("undo /config/")
                                .lines()
                                .map(
                                        line ->
                                                line.replaceAll("\\d{4}-\\S+ \\S+ \\S+", "T")
                                                        .replaceAll(" +", " ")
                                                        .strip()))
                .containsExactly(
                        "REVISION TIME CHANGE FIRST KEY",
                        "4 T 2 keys deleted /config/a",
                        "5 T 1 key written /config/c",
                        "3 T 1 key written /config/b",
                        "2 T 1 key written /config/a");
        assertThat(script.err()).contains("add: --before 4");
        assertThat(run("undo /config/ --before 4")).isOne();
        assertThat(script.err()).startsWith("This deletes 1 key").contains("add --yes");
        assertThat(ok("ls --prefix /config/")).isEqualTo("c\n");
        assertThat(ok("undo /config/ --prefix --before 4 --yes"))
                .isEqualTo("+ /config/a\n+ /config/b\n- /config/c\n");
        assertThat(ok("ls /config/")).isEqualTo("a\nb\n");
    }

    @Test
    void the_time_of_a_deletion_undoes_it() throws InterruptedException {
        Instant written = Instant.parse(latestTime());
        Eventually.until("the next second", () -> Instant.now().isAfter(written.plusSeconds(1)));
        ok("del --prefix /config/");
        String time = latestTime();

        ok("restore-keys /config/ --at " + time);
        assertThat(script.err()).contains("deleted in that very second", "--before 4");
        var person = new EtcdctlRun(server.endpoint()).forPeople();
        assertThat(person.run("y\n", List.of("undo", "/config/", "--before", time))).isZero();
        assertThat(person.err()).contains("Restore 2 keys? [y/N]");
        assertThat(ok("get --prefix /config/ --print-value-only")).isEqualTo("1\n2\n");
    }

    @Test
    void a_time_before_the_first_write_is_refused() {
        for (String command :
                List.of(
                        "undo /config/ -y --before 1h",
                        "get a --at 1h",
                        "export --before 1h",
                        "history a --at 1h")) {
            assertThat(run(command)).as(command).isOne();
            assertThat(script.err()).contains("before the first write");
        }
    }

    @Test
    void a_lease_that_exists_is_kept_and_one_that_has_ended_is_named() {
        String kept = ok("lease grant 600").split(" ", -1)[1];
        String ended = ok("lease grant 600").split(" ", -1)[1];
        ok("put /config/kept 1 --lease " + kept);
        ok("put /config/ended 1 --lease " + ended);
        ok("del --prefix /config/");
        ok("lease revoke " + ended);

        ok("undo /config/ --before 6 -y");

        assertThat(script.err())
                .isEqualTo(
                        "the lease of \"/config/ended\" has ended, so the key will stay until it is deleted\n4 keys restored\n");
        assertThat(run("lease revoke " + ended + " " + kept)).isOne();
        assertThat(ok("ls /config/")).isEqualTo("a\nb\nended\n");
    }

    @Test
    void many_keys_come_back_and_newer_ones_can_stay() {
        IntStream.range(0, 150)
                .forEach(i -> assertThat(script.run("put", "/config/many/" + i, "x")).isZero());
        ok("del /config/a");
        ok("del /config/b");
        ok("del --prefix /config/many/");
        ok("put /config/b new");

        ok("undo /config/ --before 154 --only-deleted -y");

        assertThat(script.err()).isEqualTo("151 keys restored\n");
        assertThat(ok("get /config/b --print-value-only")).isEqualTo("new\n");
    }

    @Test
    void a_folder_that_is_deleted_key_by_key_is_listed_with_its_first_revision() {
        ok("del /config/a");
        ok("del /config/b");

        assertThat(ok("undo /config/")).containsPattern("(?m)^ +4 .* 2 keys deleted +/config/a$");
        assertThat(script.err()).contains("add: --before 4");
    }

    @Test
    void what_is_compacted_leads_to_the_backup() {
        ok("del --prefix /config/");
        ok("compaction 4");

        assertThat(ok("undo /config/")).isEmpty();
        assertThat(script.err()).contains("up to revision 4 are compacted", "--backup");
        assertThat(run("undo /config/ --before 4 -y")).isOne();
        assertThat(script.err()).contains("revision 3 has been compacted", "--backup");
        assertThat(run("undo /config/ --before 99 -y")).isOne();
        assertThat(script.err()).contains("has only reached revision 4", "--backup");
    }

    @Test
    void an_observer_sees_the_load_but_changes_nothing() {
        for (String command :
                List.of(
                        "user add root:r",
                        "role add root",
                        "user grant-role root root",
                        "user add call:c",
                        "user add other:o",
                        "role add metastore-observer",
                        "user grant-role call metastore-observer",
                        "auth enable")) {
            ok(command);
        }

        for (String command :
                List.of(
                        "top --once --interval 100ms",
                        "top --space",
                        "upgrade status",
                        "log-level")) {
            ok(command + " --user call:c");
            assertThat(run(command + " --user other:o")).isOne();
        }
        for (String command :
                List.of(
                        "get /config/a",
                        "put a 1",
                        "compaction 2",
                        "user add x:y",
                        "settings reload",
                        "log-level debug")) {
            assertThat(run(command + " --user call:c")).as(command).isOne();
            assertThat(script.err()).contains("permission denied");
        }
    }

    @Test
    void an_unknown_subcommand_is_an_error() {
        assertThat(run("settings list")).isOne();
        assertThat(script.err()).contains("there are: show, reload");
    }

    @Test
    void a_prefix_without_keys_is_named() {
        ok("undo config/* --before 3 -y");
        assertThat(script.err()).contains("no key begins with \"config/*\"");
        ok("undo /config/ --before 4 -y");
        assertThat(script.err()).isEqualTo("0 keys restored\n");
    }

    @Test
    void a_user_can_name_several_members() {
        for (String command :
                List.of(
                        "user add root:r",
                        "role add root",
                        "user grant-role root root",
                        "del /config/a",
                        "auth enable")) {
            ok(command);
        }
        script = new EtcdctlRun(server.endpoint() + "," + server.endpoint()).asMetastore();

        assertThat(ok("undo /config/ --before 4 -y --user root:r")).isEqualTo("+ /config/a\n");
        assertThat(ok("get /config/a --user root:r")).isEqualTo("/config/a\n1\n");
    }
}
