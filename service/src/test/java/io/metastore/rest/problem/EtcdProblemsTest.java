package io.metastore.rest.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.EtcdError;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EtcdProblemsTest {
    /**
     * Clients can do nothing about an internal error, so no other one may look like it. Over HTTP,
     * no client receives the errors that remain: it has gone, or the route does not exist.
     */
    @Test
    void each_error_of_the_store_has_a_status_that_says_what_to_do() {
        assertThat(
                        Stream.of(EtcdError.values())
                                .filter(error -> EtcdProblems.code(error) == ProblemCode.INTERNAL))
                .containsExactlyInAnyOrder(
                        EtcdError.CANCELED, EtcdError.WATCH_CANCELED, EtcdError.UNKNOWN_METHOD);
    }

    @Test
    void a_refused_change_of_the_members_does_not_claim_that_there_is_no_leader() {
        ProblemCode code = EtcdProblems.code(EtcdError.UNHEALTHY);

        assertThat(code).isEqualTo(ProblemCode.UNHEALTHY_CLUSTER);
        assertThat(code.status()).isEqualTo(503);
    }
}
