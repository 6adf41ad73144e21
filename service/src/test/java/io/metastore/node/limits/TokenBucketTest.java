package io.metastore.node.limits;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TokenBucketTest {
    private static final long SECOND = 1_000_000_000;

    /** The clock overflows during each test. */
    private long nowNanos = Long.MAX_VALUE - SECOND;

    private final TokenBucket bucket = new TokenBucket(2, () -> nowNanos);

    @Test
    void no_more_than_the_burst_gathers_and_the_rest_is_a_debt() {
        nowNanos += 100 * SECOND;
        bucket.take(20, 10);
        assertThat(bucket.waitNanos()).isZero();

        bucket.take(50, 10);
        assertThat(bucket.waitNanos()).isEqualTo(5 * SECOND);

        nowNanos += 4 * SECOND;
        assertThat(bucket.waitNanos()).isEqualTo(SECOND);
    }

    @Test
    void forgiving_ends_the_debt_and_gives_no_burst() {
        bucket.take(1_000, 10);

        bucket.forgive();

        assertThat(bucket.waitNanos()).isZero();
        bucket.take(10, 10);
        assertThat(bucket.waitNanos()).isEqualTo(SECOND);
    }
}
