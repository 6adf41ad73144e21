package io.metastore.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.kubernetes.KubernetesValues;
import io.metastore.query.Query.Gap;
import io.metastore.query.Query.Verdict;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Custom resources in CBOR, where Kubernetes writes names and texts as bytes. */
@Tag("slow")
final class CborTest {
    private static final ByteString WIDGET =
            ByteString.fromHex(
                    "d9d9f7a2446b696e64465769646765744473706563a4"
                            + "4473697a6503"
                            + "4166f93e00"
                            + "4162d642fffe"
                            + "416c83f5f642c3a4");

    @Test
    void an_object_is_searched_and_shown_like_its_json() {
        assertThat(
                        Query.parse("", "kind=Widget,spec.size=3,spec.l=ä", "spec.f")
                                .apply(WIDGET)
                                .fields())
                .isEqualTo("{\"spec.f\":1.5}");
        assertThat(KubernetesValues.decode(WIDGET).json())
                .isEqualTo(
                        "{\"kind\":\"Widget\",\"spec\":{\"size\":3,\"f\":1.5,\"b\":\"//4=\",\"l\":[true,null,\"ä\"]}}");
    }

    /** Empty, no object, cut, with a rest, with a length of 2 GiB, and with references. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "01",
                "a2416101",
                "a001",
                "a141615a7fffffff",
                "a14161d901008243616263d81900"
            })
    void other_values_are_unreadable(String hex) {
        assertThat(Query.parse("", "!z", "").apply(ByteString.fromHex("d9d9f7" + hex)).verdict())
                .isEqualTo(Verdict.UNREADABLE);
    }

    @Test
    void a_value_that_is_too_deep_is_counted_as_too_large() {
        var deep = ByteString.fromHex("d9d9f7a14161" + "81".repeat(2000) + "01");

        assertThat(Query.parse("", "a", "").apply(deep).gap()).isEqualTo(Gap.TOO_LARGE);
    }

    @ParameterizedTest
    @SeedSource(1)
    void a_damaged_object_fails_no_search(long seed) {
        Query query = Query.parse("", "!z", "spec");
        var random = new Random(seed + 7);
        int unreadable = 0;

        for (int round = 0; round < 5000; round++) {
            byte[] damaged = WIDGET.toByteArray();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            Verdict verdict = query.apply(ByteString.copyFrom(damaged)).verdict();
            unreadable += verdict == Verdict.UNREADABLE ? 1 : 0;
        }

        assertThat(unreadable).isPositive();
    }
}
