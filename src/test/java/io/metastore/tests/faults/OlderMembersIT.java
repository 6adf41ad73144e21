package io.metastore.tests.faults;

import static io.metastore.tests.faults.Recoveries.assertRefuses;
import static io.metastore.tests.faults.Recoveries.has;
import static io.metastore.tests.faults.Recoveries.restore;
import static io.metastore.tests.faults.Recoveries.save;
import static io.metastore.tests.faults.Recoveries.start;
import static io.metastore.tests.faults.Recoveries.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restored clusters with members of an earlier release, which may show no history. */
@Tag("restored-release")
@OnCluster(members = 3, products = Product.METASTORE, storages = Storage.MEMORY)
final class OlderMembersIT {
    private final Cluster cluster;
    private final Path file;

    OlderMembersIT(Launcher launcher) {
        cluster = launcher.prepare();
        startRelease(cluster.members());
        write(cluster.member(0), "saved");
        file = save(launcher, cluster.member(0));
    }

    private static void startRelease(List<Member> members) {
        members.forEach(Member::startRelease);
        members.forEach(Member::awaitReady);
    }

    @Test
    void an_old_directory_is_refused_and_keeps_its_data() {
        List<Member> restored = cluster.members().subList(0, 2);
        Member old = cluster.member(2);
        write(old, "newer");
        old.stop();
        restore(restored, file);
        start(restored);
        write(restored.get(0), "restored");

        old.startRelease();
        Await.until(
                "it is refused, or stops by itself",
                Duration.ofSeconds(60),
                () ->
                        !old.isAlive()
                                || restored.get(0)
                                        .log()
                                        .sinceMark()
                                        .contains("this restored cluster refuses member"));
        if (old.isAlive()) {
            assertThat(metrics(restored.get(0)))
                    .containsPattern("\nmetastore_history_uncompared_members 1");
        }
        old.kill();
        old.start();
        assertRefuses(old, "a majority has other data");

        restored.forEach(Member::kill);
        old.start("--force-new-cluster");
        old.awaitReady();
        assertThat(has(old, "newer")).isTrue();
        assertThat(has(old, "restored")).isFalse();
        cluster.close();
    }

    private static String metrics(Member member) {
        try (InputStream page = URI.create(member.clientUrl() + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_member_that_the_release_has_restored_alike_joins_late() {
        List<Member> restored = cluster.members().subList(0, 2);
        Member late = cluster.member(2);
        cluster.members().forEach(Recoveries::erase);
        // The release keeps the revisions.
        restored.forEach(member -> member.restore(file, "--bump-revision=0"));
        start(restored);
        write(restored.get(0), "restored");

        late.restoreWithRelease(file);
        startRelease(List.of(late));
        late.kill();
        start(List.of(late));

        assertThat(List.of("saved", "restored")).allMatch(key -> has(late, key));
        cluster.close();
    }

    @Test
    void a_cluster_that_the_release_has_restored_goes_up_and_back() {
        cluster.members().forEach(Recoveries::erase);
        cluster.members().forEach(member -> member.restoreWithRelease(file));
        startRelease(cluster.members());

        for (Member member : cluster.members()) {
            member.stop();
            start(List.of(member));
            write(member, "up");
        }
        for (Member member : cluster.members()) {
            member.stop();
            startRelease(List.of(member));
            write(member, "back");
        }

        assertThat(cluster.members()).allMatch(member -> has(member, "saved") && has(member, "up"));
        cluster.close();
    }
}
