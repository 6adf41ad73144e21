package io.metastore.tests.releases;

import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.cluster.Tool;
import io.metastore.tests.junit.OnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** This build opens what each release has stored, and returns what that release has returned. */
@OnCluster(members = 1, products = Product.METASTORE, storages = Storage.MEMORY)
@Tag("stored-data")
final class StoredDataIT {
    private final Launcher launcher;

    StoredDataIT(Launcher launcher) {
        this.launcher = launcher;
    }

    static List<Recording> recordings() throws IOException {
        return Recording.all();
    }

    static Stream<Arguments> directories() throws IOException {
        return recordings().stream()
                .flatMap(
                        recording ->
                                Recording.ENGINES.stream()
                                        .map(engine -> Arguments.of(recording, engine)));
    }

    static Stream<Recording> exports() throws IOException {
        return recordings().stream().filter(Recording::hasExport);
    }

    @ParameterizedTest
    @MethodSource("directories")
    void the_directory_of_a_killed_member_opens_whole(Recording recording, String engine)
            throws IOException {
        List<String> recorded = recorded(recording, engine);
        Member member = launcher.prepare("--storage", engine).member(0);
        Zip.unpack(recording.dataDirectory(engine), member.dataDir());

        Client root = start(member, recording);

        assertThat(Contents.of(root, recording.hasUsers())).containsExactlyElementsOf(recorded);
        assertThatWorkContinues(member, root, recording);
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void a_backup_is_restored_whole(Recording recording) throws IOException {
        List<String> recorded = recorded(recording, Recording.SAVED_ENGINE);
        Path unpacked = launcher.newDirectory().resolve("backup");
        Zip.unpack(recording.backup(), unpacked);
        Member member = launcher.prepare().member(0);

        member.restore(unpacked.resolve("backup.db"));
        Client root = start(member, recording);

        assertThat(Contents.withoutCluster(Contents.of(root, recording.hasUsers())))
                .containsExactlyElementsOf(Contents.withoutCluster(recorded));
        assertThatWorkContinues(member, root, recording);
    }

    @ParameterizedTest
    @MethodSource("exports")
    void an_export_is_imported_whole(Recording recording) throws IOException {
        List<String> recorded =
                recorded(recording, Recording.SAVED_ENGINE).stream()
                        .filter(line -> line.startsWith("value "))
                        .toList();
        Member member = launcher.start().member(0);

        Tool.METASTORE.runFrom(
                recording.export(),
                List.of(
                        "import",
                        "--endpoints",
                        member.clientUrl(),
                        "--command-timeout=60s",
                        "--dial-timeout=60s"));

        assertThat(Contents.values(member.client()))
                .isNotEmpty()
                .containsExactlyElementsOf(recorded);
    }

    private static List<String> recorded(Recording recording, String engine) throws IOException {
        assertThat(recording.directory())
                .as("the data from src/test/tools/record.sh %s", recording)
                .isDirectory();
        return Files.readAllLines(recording.contents(engine));
    }

    private static Client start(Member member, Recording recording) {
        member.start();
        assertThat(member.awaitReadyOrEnd()).as("the member is ready").isTrue();
        Client client = member.client();
        return recording.hasUsers() ? client.signedIn(Users.token(client, Users.ROOT)) : client;
    }

    private static void assertThatWorkContinues(Member member, Client root, Recording recording) {
        long last = root.revision();
        assertThat(root.kv().put(put("next", "v")).getHeader().getRevision()).isEqualTo(last + 1);
        if (recording.hasUsers()) {
            Sample.USERS.forEach(user -> Users.assertConfined(member.client(), user));
        }
    }
}
