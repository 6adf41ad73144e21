/**
 * Limits what clients may take of a member: space, rates, time and memory.
 *
 * <h2>The problem</h2>
 *
 * <p>All tenants share one disk, one heap, one log and one apply thread, and none may harm the
 * others. But a request does not show what it costs: a transaction of 1 KB can store 70 MB by
 * keeping old values, and one deletion can cause a million watch events. Also, etcd's clients do
 * not repeat a write that has failed. So each limit counts what was really used, and makes a client
 * wait wherever waiting can help.
 *
 * <h2>Four kinds of limit</h2>
 *
 * <ul>
 *   <li>A <b>quota</b> bounds the stored bytes of a tenant or of the cluster: {@link Quota}. A full
 *       store gets the alarm NOSPACE.
 *   <li>A <b>rate limiter</b> delays work until a {@link TokenBucket} has paid for the work before
 *       it. {@link TenantRateLimiter} counts requests and bytes, {@link WriteTimeLimiter} the time
 *       of writes, and {@link TenantThreads} the time of large reads.
 *   <li>A <b>fair queue</b> lets those who wait take turns: {@link io.metastore.sharing.FairQueue}.
 *       {@link TenantProposer} gives each tenant one line in the queue for the log.
 *   <li>A <b>reservation</b> holds memory until it is released. Requests and responses reserve
 *       {@link MessageMemory}, and wait for it. Watchers and indexes reserve a part of a {@link
 *       io.metastore.sharing.Budget}. {@link io.metastore.sharing.HeapUse} divides the heap among
 *       them, and {@link HeapLedger} keeps their sum within it.
 * </ul>
 *
 * <p>{@link MemberLimits} has what the member allows all tenants together, and {@link TenantShare}
 * what one of them gets of that. The tenant "default" has no limits of its own: its share is the
 * whole, and its quota is that of the cluster.
 *
 * <h2>An example: a put of 30 KB, in a tenant that has 950 of its 1,000 KB</h2>
 *
 * <ol>
 *   <li>{@link Admission} checks the disks, the tenant's quota and the cluster's. The put fits.
 *   <li>After the check of permissions, {@link TenantRateLimiter} delays it if the tenant has
 *       exceeded a rate.
 *   <li>Another member may admit 30 KB at the same time, and the two puts do not fit together. So
 *       they are checked again when they are applied. Members cannot use the tenant's size for
 *       that: each compacts at its own pace, so they would decide differently. They keep a running
 *       total of the costs of all writes instead, which is the same everywhere; say it is 7,000 KB.
 *       {@link QuotaProposer} attaches an <b>allowance</b> to the put: that total plus the room
 *       that it sees, 7,050 KB.
 *   <li>{@link TenantProposer} waits for the {@link WriteTimeLimiter}, and queues the put for the
 *       log.
 *   <li>On each member, {@link io.metastore.apply.AllowanceCheck} adds its cost. The first of the
 *       two puts makes the total 7,030 KB, and is applied. The second would make it 7,060 KB, so it
 *       changes nothing, and its proposer asks {@link Admission} again.
 *   <li>It no longer fits. {@link Quota} makes sure that the size is up to date, and that no
 *       compaction is about to free room. Only then does it raise NOSPACE and refuse the put.
 * </ol>
 *
 * <h2>Where a new limit goes</h2>
 *
 * <ol>
 *   <li>Name it. A limit of the member is a constant of {@link io.metastore.settings.OwnFlags}. A
 *       limit of each tenant is a field of the message {@code TenantLimits}, a constant of {@link
 *       io.metastore.api.TenantLimit} for its flag and default, and a line on the console's page of
 *       a tenant. The field goes through the log, so it needs a new {@link
 *       io.metastore.level.Level}, and must stay unset below that. Existing tenants lack it, so
 *       whoever reads it must fall back to the default.
 *   <li>Enforce it. A rate is a bucket in {@link TenantRateLimiter}; {@link
 *       io.metastore.node.access.RequestRow} says which requests count for which rate. What tenants
 *       share, such as memory, is a budget in {@link MemberLimits}, of which {@link TenantShare}
 *       hands out a part. A maximum number is a method like {@link TenantShare#leasesMax}, which
 *       its service asks. A limit on users and roles belongs in {@link UserLimits}. If a limit is
 *       checked when a command is applied, the command must carry it, as it does its allowance.
 *   <li>Show it. Refuse with an {@link io.metastore.api.EtcdError} that names the limit, and count
 *       that in {@link TenantCounts}. If the error must be one of etcd's, let a {@link
 *       io.metastore.log.LimitWarning} name the limit in the log.
 * </ol>
 *
 * <p>Connections and open calls are limited before a request is read, in the package {@code
 * connection}.
 */
@NullMarked
package io.metastore.node.limits;

import org.jspecify.annotations.NullMarked;
