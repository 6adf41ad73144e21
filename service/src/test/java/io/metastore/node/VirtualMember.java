package io.metastore.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseGrantResponse;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.engine.Engine;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.SnapshotFormats;
import io.metastore.engine.StateStorage;
import io.metastore.metrics.Meters;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Origin;
import io.metastore.node.membership.Placement;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.tenancy.TenantService;
import io.metastore.node.tenancy.TenantTrust;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A whole member with tenants on the thread of a test, whose time passes when the test says so. */
public final class VirtualMember {
    public final ManualTimer timer = new ManualTimer();

    /** Entries are applied only while this is run, so a test can let them pile up. */
    private final ManualTimer applyThread = new ManualTimer();

    public final Node node;

    /** How far the time of day has jumped. */
    public long skippedMillis;

    final TestEnvironment threads = new TestEnvironment(timer);
    public final TenantService tenants;

    /** Continues with the state that the engine has. */
    public VirtualMember(Engine engine) {
        this(engine, Runtime.getRuntime().maxMemory());
    }

    public VirtualMember(Engine engine, long heapBytes) {
        var consensus = new SoloConsensus(applyThread, engine.appliedIndex());
        node =
                new Node(
                        SoloMember.settings(false, Placement.DEFAULT, 7, heapBytes),
                        new StateStorage(
                                engine,
                                SnapshotFileFormat.writer(engine),
                                true,
                                new SnapshotFormats(List.of())),
                        consensus,
                        new NodeEnvironment(
                                threads,
                                timer::nanoTime,
                                () -> 1_800_000_000_000L + skippedMillis + nowMillis(),
                                new Random(engine.appliedIndex())::nextLong,
                                Meters.NONE,
                                threads));
        node.start();
        consensus.elect();
        await(node.ready());
        tenants =
                new TenantService(
                        node, new TenantTrust(node, Optional.empty(), Optional.empty(), List.of()));
    }

    public long nowMillis() {
        return timer.nanoTime() / 1_000_000;
    }

    /** Lets time pass, and applies entries meanwhile. */
    public void passMillis(long millis) {
        for (long left = millis; left >= 0; left--) {
            do {
                applyThread.runDue();
                timer.runDue();
            } while (applyThread.waiting() > 0);
            timer.passMillis(Math.min(1, left));
        }
        assertThat(threads.failures).isEmpty();
    }

    /** Lets time pass until there is a response, or throws the failure. */
    @CanIgnoreReturnValue
    public <T> T await(CompletionStage<T> request) {
        CompletableFuture<T> response = request.toCompletableFuture();
        passMillis(0);
        for (int waited = 0; waited < 60_000 && !response.isDone(); waited++) {
            passMillis(1);
        }
        assertThat(response).isDone();
        try {
            return response.join();
        } catch (CompletionException e) {
            throw (RuntimeException) e.getCause();
        }
    }

    /** Adds a tenant, with the defaults for the limits that are not set. */
    public Tenant add(String name, Consumer<TenantLimits.Builder> limits) {
        var request = AddTenantRequest.newBuilder().setName(name);
        limits.accept(request.getSettingsBuilder().getLimitsBuilder());
        await(tenants.add(request.build(), Caller.ofMember(Runnable::run)));
        return Objects.requireNonNull(node.tenants().present().named(name));
    }

    public void set(Tenant tenant, Consumer<TenantLimits.Builder> limits) {
        var request = SetTenantRequest.newBuilder().setName(tenant.name());
        limits.accept(request.getSettingsBuilder().getLimitsBuilder());
        await(tenants.set(request.build(), Caller.ofMember(Runnable::run)));
    }

    public void remove(Tenant tenant) {
        var request = RemoveTenantRequest.newBuilder().setName(tenant.name());
        await(tenants.remove(request.build(), Caller.ofMember(Runnable::run)));
    }

    /** A client of the tenant, to which its limits apply. */
    public static Caller client(Tenant tenant) {
        return tenant.callers().anonymous(Origin.UNKNOWN, Runnable::run);
    }

    public static CompletionStage<PutResponse> put(Tenant tenant, String key, int valueBytes) {
        return put(tenant, key, valueBytes, client(tenant));
    }

    public static CompletionStage<PutResponse> put(
            Tenant tenant, String key, int valueBytes, Caller caller) {
        var request =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(new byte[valueBytes]));
        return tenant.kv().put(request.build(), caller);
    }

    public static CompletionStage<LeaseGrantResponse> grant(Tenant tenant, long id, long seconds) {
        return tenant.leases()
                .grant(
                        LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds).build(),
                        client(tenant));
    }
}
