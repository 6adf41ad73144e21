package io.metastore.tracing;

import java.util.concurrent.atomic.LongAdder;

/**
 * What has become of the spans. Any thread.
 *
 * @param sent the collector has taken them
 * @param failed it has refused them, or did not answer
 * @param dropped too many others were waiting
 */
public record SpanCounts(LongAdder sent, LongAdder failed, LongAdder dropped) {
    public SpanCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder());
    }
}
