package io.metastore.operator.reconcile.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.metastore.api.ErrorReasons;
import io.metastore.api.admin.ErrorReason;
import io.metastore.operator.member.MemberCallException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TenantObstacleTest {
    @ParameterizedTest
    @CsvSource({
        "QUOTA_DOES_NOT_FIT, QuotaDoesNotFit, false",
        "AUTHORITY_TAKEN, BadAuthority, false",
        "TOO_MANY_TENANTS, TooManyTenants, false",
        "BAD_AUTHORITY, BadAuthority, true",
        "BAD_LIMIT, BadLimit, true",
        "REASON_UNSPECIFIED, Failed, true"
    })
    void the_reason_of_a_refusal_counts_and_not_its_words(
            ErrorReason reason, String expected, boolean wordsAreShown) {
        var refusal =
                ErrorReasons.failure(
                        Status.INVALID_ARGUMENT.withDescription("in other words"), reason);
        Runnable call =
                () -> {
                    throw new MemberCallException("add", "member", refusal);
                };

        var finding = TenantObstacle.in(call).orElseThrow().as("Ready");

        assertThat(finding.reason()).isEqualTo(expected);
        assertThat(finding.message().contains("in other words")).isEqualTo(wordsAreShown);
    }
}
