package io.metastore.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What the scenarios of automatic repair share. */
final class Repairs {
    static final Duration REPAIR_MAX = Duration.ofSeconds(60);

    private Repairs() {}

    static List<Long> ids(Member asked) {
        return Await.answer(
                        () ->
                                asked.client()
                                        .cluster()
                                        .memberList(MemberListRequest.getDefaultInstance()))
                .getMembersList()
                .stream()
                .map(member -> member.getID())
                .toList();
    }

    static void awaitLog(Member member, String text) {
        Await.until(
                member + " logs " + text,
                REPAIR_MAX,
                () -> member.log().sinceMark().contains(text));
    }

    static Path vote(Member member) {
        return member.dataDir().resolve("member/vote");
    }

    /** The directories with the files of replaced members. */
    static List<Path> kept(Member member) {
        try (Stream<Path> files = Files.list(member.dataDir().resolve("member"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("corrupt-"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the member serves under a new id, and compares it with the others. */
    static void assertReplaced(Cluster cluster, Member member, long oldId) {
        Await.until("a new member", REPAIR_MAX, () -> servesAsAnother(member, oldId));
        assertThat(ids(member)).hasSize(3).doesNotContain(oldId);
        assertThat(kept(member))
                .singleElement()
                .satisfies(files -> assertThat(files.resolve("log")).isNotEmptyDirectory());
        Await.until("no alarm", REPAIR_MAX, () -> alarms(member).isEmpty());
        SameState.assertSame(cluster);
    }

    static List<AlarmMember> alarms(Member asked) {
        return Await.answer(
                        () -> asked.client().maintenance().alarm(AlarmRequest.getDefaultInstance()))
                .getAlarmsList();
    }

    private static boolean servesAsAnother(Member member, long oldId) {
        assertThat(member.isAlive()).as("%s runs", member).isTrue();
        try {
            return member.client().status().getHeader().getMemberId() != oldId;
        } catch (StatusRuntimeException e) {
            Await.pause(Duration.ofMillis(100));
            member.client().reconnect();
            return false;
        }
    }
}
