package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.member.Identity;
import io.metastore.node.ReplicaFixture;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class MemberPublisherTest {
    private static final Map<String, List<String>> PEER_URLS =
            Map.of("one", List.of("http://one:2380"), "two", List.of("http://two:2380"));

    private final ReplicaFixture fixture = new ReplicaFixture(1);
    private final CompletableFuture<String> lastStep = CompletableFuture.completedFuture("done");

    @Test
    void a_member_is_published_only_after_its_last_step() {
        var slow = new CompletableFuture<String>();
        MemberPublisher membership = membership("one");
        membership.publish(() -> slow);
        settle();
        assertThat(membership.published()).isNotDone();

        slow.complete("done");

        assertThat(membership.published()).isCompleted();
    }

    @Test
    void every_member_derives_the_same_cluster_and_its_own_id() {
        Identity one = identity("one");
        Identity two = identity("two");

        assertThat(one.clusterId()).isEqualTo(two.clusterId());
        assertThat(one.memberId()).isNotEqualTo(two.memberId()).isNotZero();
        assertThat(one.bootstrapMembers())
                .containsExactlyInAnyOrderElementsOf(two.bootstrapMembers());
    }

    @Test
    void the_first_start_records_the_members_and_publishes_this_one() {
        MemberPublisher membership = membership("one");
        membership.publish(() -> lastStep);
        settle();

        assertThat(membership.published()).isCompleted();
        assertThat(fixture.members.members())
                .extracting(Member::getName)
                .containsExactlyInAnyOrder("one", "two");
        assertThat(clientUrls("one")).containsExactly("http://one:2379");
        assertThat(clientUrls("two")).isEmpty();
    }

    @Test
    void members_that_start_together_record_the_cluster_once() {
        MemberPublisher one = membership("one");
        MemberPublisher two = membership("two");
        one.publish(() -> lastStep);
        two.publish(() -> lastStep);
        settle();

        assertThat(one.published()).isCompleted();
        assertThat(two.published()).isCompleted();
        assertThat(fixture.members.members()).hasSize(2);
        assertThat(clientUrls("one")).containsExactly("http://one:2379");
        assertThat(clientUrls("two")).containsExactly("http://two:2379");
    }

    @Test
    void publishing_is_tried_again_until_it_succeeds() {
        MemberPublisher membership = membership("one");
        membership.publish(() -> lastStep);
        fixture.timer.passMillis(7_001);
        fixture.proposals.tick();
        assertThat(membership.published()).isNotDone();

        settle();

        assertThat(membership.published()).isCompleted();
    }

    @Test
    void publishing_ends_with_the_node() {
        membership("one").publish(() -> lastStep);
        fixture.proposals.stop();
        fixture.timer.runDue();

        assertThat(fixture.timer.waiting()).isZero();
    }

    /** Applies the two commands of a publication, each with the answer that sets off the next. */
    private void settle() {
        for (int command = 0; command < 2; command++) {
            fixture.timer.runDue();
            fixture.applySent();
        }
        fixture.timer.runDue();
    }

    private List<String> clientUrls(String name) {
        return fixture.members.members().stream()
                .filter(member -> member.getName().equals(name))
                .flatMap(member -> member.getClientURLsList().stream())
                .toList();
    }

    private MemberPublisher membership(String name) {
        return new MemberPublisher(
                identity(name), fixture.members, fixture.proposals, fixture.timer, false);
    }

    private static Identity identity(String name) {
        return Identity.derive(name, List.of("http://" + name + ":2379"), PEER_URLS, "token");
    }
}
