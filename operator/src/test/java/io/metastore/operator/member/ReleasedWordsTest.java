package io.metastore.operator.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.metastore.api.TroubleCause;
import io.metastore.api.admin.ErrorReason;
import io.metastore.operator.manifest.ImageChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Takes the messages from the sources of each release, so it needs the history of the repository.
 */
@Tag("slow")
final class ReleasedWordsTest {
    /** 0.6.0, the last release without codes and fields. */
    private static final int LAST = 6;

    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]|\\\\.)*+)\"");

    @Test
    void an_emptied_member() throws Exception {
        assertThat(messages(1, "ClusterJoin", "been bootstrapped"))
                .allSatisfy(
                        text -> assertThat(ReleasedWords.memberWithoutData(text)).contains(0x17L));
    }

    @ParameterizedTest
    @CsvSource({"Encounter, this member stops", "Replica, this member stops"})
    void another_lineage(String type, String part) throws Exception {
        assertThat(messages(6, type, part)).allMatch(ReleasedWords::hasOtherLineage);
    }

    @ParameterizedTest
    @CsvSource({"its timer, TIMER", "no majority has, COMMIT", "its disk has not,"})
    void a_trouble(String part, @Nullable TroubleCause cause) throws Exception {
        assertThat(messages(4, "MemberHealth", part))
                .allMatch(text -> ReleasedWords.trouble(text).cause() == cause);
    }

    @ParameterizedTest
    @CsvSource({
        "3, *Exception, this member has started, UNAVAILABLE, MEMBER_RECOVERING",
        "4, TenantRules, quota:, FAILED_PRECONDITION, QUOTA_DOES_NOT_FIT",
        "4, TenantRules, max-tenants, FAILED_PRECONDITION, TOO_MANY_TENANTS",
        "4, TenantRules, authorities:, ALREADY_EXISTS, AUTHORITY_TAKEN",
        "4, TenantRules, hosts:, ALREADY_EXISTS, REASON_UNSPECIFIED",
        "4, TenantService, already takes, FAILED_PRECONDITION, BAD_LIMIT",
        "4, TenantInput, limits., INVALID_ARGUMENT, BAD_LIMIT"
    })
    void a_refusal(int first, String type, String part, Status.Code code, ErrorReason reason)
            throws Exception {
        assertThat(messages(first, type, part))
                .map(text -> ReleasedWords.reason(code.toStatus().withDescription(text)))
                .containsOnly(reason);
    }

    /** The member puts the field and the subject of the certificate before these. */
    @ParameterizedTest
    @CsvSource({"is in a chain, AUTHORITY_TAKEN", "has expired, BAD_AUTHORITY"})
    void a_refused_authority(String part, ErrorReason reason) throws Exception {
        assertThat(messages(5, "TenantInput", part))
                .map(
                        text ->
                                Status.INVALID_ARGUMENT.withDescription(
                                        "authorities: \"CN=a\" " + text))
                .map(ReleasedWords::reason)
                .containsOnly(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "4, damaged:, true",
        "6, undecided:, true",
        "4, location cannot, true",
        "4, not responded, true",
        "4, restored yet, false"
    })
    void the_readiness_of_an_agent(int first, String part, boolean trouble) throws Exception {
        assertThat(messages(first, "AgentStatus", part))
                .map(ReleasedWords::hasLocationTrouble)
                .containsOnly(trouble);
    }

    @Test
    void an_unknown_flag() throws Exception {
        assertThat(messages(2, "*", "unknown flag:"))
                .allMatch(
                        text -> ReleasedWords.lacksFlag(text + "require-level", ImageChecks.FLAG));
    }

    /**
     * The strings of a class that contain a part, in each release from 0.first.0 on, with 17 for
     * each value.
     */
    private static List<String> messages(int first, String type, String part)
            throws IOException, InterruptedException {
        List<String> commits = Files.readAllLines(Path.of("../src/test/releases/commits.txt"));
        List<String> all = new ArrayList<>();
        for (String commit : commits.subList(first - 1, LAST)) {
            String file = ":/*/src/main/*/" + type + ".java";
            Process git =
                    new ProcessBuilder("git", "grep", "--no-color", "-hF", part, commit, "--", file)
                            .redirectErrorStream(true)
                            .start();
            String lines = new String(git.getInputStream().readAllBytes(), UTF_8);
            assertThat(git.waitFor()).as("%s in %s: %s", part, commit, lines).isZero();
            List<String> found =
                    LITERAL.matcher(lines)
                            .results()
                            .map(literal -> literal.group(1).replaceAll("%(\\d\\$)?[sdx]", "17"))
                            .filter(text -> text.contains(part))
                            .toList();
            assertThat(found).as("%s in %s", part, commit).isNotEmpty();
            all.addAll(found);
        }
        return all;
    }
}
