package io.metastore.undo.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.metastore.kubernetes.Samples;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class OwnersTest {
    record Case(
            String name,
            Map<String, List<String>> owners,
            List<String> early,
            List<String> top,
            List<List<String>> waves,
            List<String> orphans) {
        Handling handling(String name) {
            StoredObject object = object(name);
            if (object == null) {
                return Handling.PLAIN;
            }
            boolean first = early.contains(name);
            return new Handling(
                    object.uid,
                    true,
                    first
                            ? object.owners.stream()
                                    .map(uid -> new Handling.Owner(uid, ""))
                                    .toList()
                            : List.of(),
                    List.of(),
                    first ? List.of() : object.owners,
                    List.of(),
                    top.contains(name) ? Handling.Turn.TOP : Handling.Turn.ANY,
                    false,
                    List.of());
        }

        StoredObject object(String uid) {
            String value =
                    switch (uid) {
                        case "plain" -> "plain";
                        case "encrypted" -> Samples.encrypted("one");
                        default ->
                                Samples.object(
                                        uid,
                                        owners.getOrDefault(uid, List.of()).toArray(String[]::new));
                    };
            return StoredObject.of(ByteString.copyFromUtf8(value), 1);
        }
    }

    static Case[] cases() throws IOException {
        try (var json = OwnersTest.class.getResourceAsStream("/owner-cases.json")) {
            return new ObjectMapper().readValue(json, Case[].class);
        }
    }

    @Test
    void an_endless_chain_of_owners_ends_in_one_wave() {
        List<Handling> chain =
                IntStream.range(0, 100)
                        .mapToObj(
                                i ->
                                        new Handling(
                                                "u" + i,
                                                true,
                                                List.of(),
                                                List.of(),
                                                List.of("u" + (i - 1)),
                                                List.of(),
                                                Handling.Turn.ANY,
                                                false,
                                                List.of()))
                        .toList();

        assertThat(WriteOrder.waves(chain, one -> one))
                .hasSize(20)
                .flatMap(wave -> wave)
                .isEqualTo(chain);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void owners_decide_the_order_and_what_is_left_out(Case given) {
        List<String> uids = List.copyOf(given.owners.keySet());
        var empty = new RestoreChecksTest.Store();
        var checks = RestoreChecksTest.checks(empty, empty);

        assertThat(
                        checks.check(
                                "/r/deployments/shop/a",
                                given.object("left-out"),
                                given.object("new")))
                .isPresent();

        assertThat(checks.orphans(uids, given::object)).hasSameElementsAs(given.orphans);
        assertThat(WriteOrder.waves(uids, given::handling)).isEqualTo(given.waves);
    }
}
