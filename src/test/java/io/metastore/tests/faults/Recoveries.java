package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.MemberExitCodes;
import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Folders;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The steps that scenarios with restored and forced members share. */
final class Recoveries {
    private Recoveries() {}

    static void start(List<Member> members) {
        members.forEach(Member::start);
        members.forEach(Member::awaitReady);
    }

    static void write(Member member, String key) {
        Await.answer(() -> member.client().kv().put(put(key, "v")));
    }

    static boolean has(Member member, String key) {
        return Await.answer(() -> member.client().kv().range(get(key))).getCount() == 1;
    }

    static Path save(Launcher launcher, Member member) {
        Path file = launcher.newDirectory().resolve("backup.db");
        Tool.METASTORE.run(
                List.of("snapshot", "save", file.toString(), "--endpoints", member.clientUrl()));
        return file;
    }

    static void erase(Member member) {
        member.kill();
        Folders.delete(member.dataDir());
    }

    static void restore(List<Member> members, Path file) {
        members.forEach(Recoveries::erase);
        members.forEach(member -> member.restore(file));
    }

    static void awaitLine(Member member, String words) {
        Await.until(
                member + " logs: " + words,
                Duration.ofSeconds(60),
                () -> member.log().sinceMark().contains(words));
    }

    static void assertRefuses(Member member, String... words) {
        assertThat(member.awaitExit(Duration.ofSeconds(90)))
                .isEqualTo(MemberExitCodes.OTHER_LINEAGE);
        assertThat(member.log().sinceMark())
                .contains(words)
                .doesNotContain("the data belongs to", "\tat ");
    }
}
