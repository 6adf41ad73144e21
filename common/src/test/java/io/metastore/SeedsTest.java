package io.metastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.FailedSeeds.Entry;
import io.metastore.Seeds.Choice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SeedsTest {
    private static Seeds seeds(String choice, boolean full, int fixed, Entry... failed) {
        return Seeds.of(SeedsTest.class, new Choice(choice, full), List.of(failed), fixed);
    }

    @ParameterizedTest
    @CsvSource({
        "few,   false, 10, 0,  2,  false",
        "few,   false, 4,  0,  1,  false",
        "few,   false, 1,  0,  1,  true",
        "fixed, false, 10, 0,  10, true",
        "70,    false, 10, 70, 80, false",
        "70,    true,  10, 70, 120, true"
    })
    void the_build_chooses_the_seeds(
            String choice, boolean full, int fixed, long first, long end, boolean enough) {
        Seeds seeds = seeds(choice, full, fixed);

        assertThat(seeds.map(seed -> seed))
                .isEqualTo(LongStream.range(first, end).boxed().toList());
        assertThat(seeds.areEnough()).isEqualTo(enough);
        assertThat(seeds.areNew()).isEqualTo(first > 0);
    }

    @Test
    void a_full_build_has_more_seeds_and_others_each_time() {
        Seeds seeds = seeds("few", true, 10);

        assertThat(seeds.stream()).hasSize(50);
        assertThat(Stream.generate(() -> seeds.stream().sum()).limit(3).distinct())
                .hasSizeGreaterThan(1);
    }

    @Test
    void a_costly_test_takes_fewer() {
        assertThat(seeds("few", false, 100).few(2).stream()).containsExactly(0L, 1L);
        assertThat(seeds("fixed", false, 100).few(2).stream()).hasSize(100);
        assertThat(seeds("few", true, 100).neverMore().stream()).hasSize(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"few", "fixed", "900", "500"})
    void a_seed_that_has_failed_always_runs_once_in_its_class(String choice) {
        var own = new Entry(SeedsTest.class.getName(), 900, "a fault");
        var other = new Entry("io.metastore.OtherTest", 800, "a fault");

        assertThat(seeds(choice, false, 10, own, other).stream())
                .containsOnlyOnce(900L)
                .doesNotContain(800L);
    }

    @Test
    void every_seed_that_has_failed_belongs_to_a_test() throws IOException {
        List<Path> modules;
        try (Stream<Path> children = Files.list(Path.of(".."))) {
            modules = children.toList();
        }
        for (Entry entry : FailedSeeds.ALL) {
            String source = "src/test/java/" + entry.test().replace('.', '/') + ".java";
            assertThat(modules).as("%s", entry).anyMatch(at -> Files.exists(at.resolve(source)));
        }
    }

    @Test
    void a_failure_names_its_seed_and_says_where_to_add_it() {
        Seeds seeds = seeds("70", false, 10);
        Seeds.Check check = seed -> assertThat(seed).isNotEqualTo(73);
        String advice = "FailedSeeds.java: new Entry(\"io.metastore.SeedsTest\", 73L,";

        assertThatThrownBy(() -> seeds.forEach(check))
                .hasMessageContainingAll("-Dtest=SeedsTest -Dtests.seeds=73", advice, "not to be");
        assertThatThrownBy(() -> seeds.map(seed -> 1 / (seed - 73)))
                .hasMessageContainingAll(advice, "by zero");
    }

    @Test
    void a_test_without_the_tag_gets_no_seeds(TestInfo test) {
        assertThatThrownBy(() -> Seeds.of(test, 10)).hasMessageContaining("@Tag(\"seeded\")");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "all", "-1", "9999999999999999999"})
    void another_choice_is_refused(String choice) {
        assertThatThrownBy(() -> new Choice(choice, false)).hasMessageContaining("tests.seeds");
    }
}
