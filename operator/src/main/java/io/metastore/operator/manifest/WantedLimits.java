package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Quantity;
import io.metastore.api.TenantLimit;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.operator.api.TenantSpec;
import io.metastore.operator.api.TenantSpec.Limits;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;

/** The limits of a tenant as the server takes them. */
public final class WantedLimits {
    private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE);

    private WantedLimits() {}

    /**
     * Has all limits, so that one which is taken out of the specification returns to its default.
     */
    public static TenantLimits of(TenantSpec spec) {
        TenantLimits.Builder limits = TenantLimit.defaults().toBuilder();
        Optional.ofNullable(spec.quota()).map(WantedLimits::bytes).ifPresent(limits::setQuotaBytes);
        Optional<Limits> given = Optional.ofNullable(spec.limits());
        given.map(Limits::retention)
                .map(WantedLimits::seconds)
                .ifPresent(limits::setRetentionSeconds);
        given.map(Limits::writesPerSecond).ifPresent(limits::setWritesPerSecond);
        given.map(Limits::writeBytesPerSecond)
                .map(WantedLimits::bytes)
                .ifPresent(limits::setWriteBytesPerSecond);
        given.map(Limits::readsPerSecond).ifPresent(limits::setReadsPerSecond);
        given.map(Limits::readBytesPerSecond)
                .map(WantedLimits::bytes)
                .ifPresent(limits::setReadBytesPerSecond);
        given.map(Limits::scanPercent).ifPresent(limits::setScanPercent);
        given.map(Limits::watchers).ifPresent(limits::setWatchers);
        given.map(Limits::connections).ifPresent(limits::setConnections);
        given.map(Limits::leases).ifPresent(limits::setLeases);
        given.map(Limits::keysPerWrite).ifPresent(limits::setKeysPerWrite);
        return limits.build();
    }

    /** Does not overflow, so that the server refuses what is too large. */
    private static long bytes(String quantity) {
        return Quantity.getAmountInBytes(new Quantity(quantity)).min(LARGEST).longValue();
    }

    private static long seconds(String duration) {
        return Duration.parse((duration.endsWith("d") ? "P" : "PT") + duration).toSeconds();
    }
}
