package io.metastore.copy.simulation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.TenantPhase;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmResponse;
import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.HashKVResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.tenant.GetTenantRequest;
import io.metastore.api.tenant.ListRepeatableWritesRequest;
import io.metastore.api.tenant.ListRepeatableWritesResponse;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.PlaceTenantRequest;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantLoad;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.api.tenant.TenantResponse;
import io.metastore.apply.Outcome;
import io.metastore.auth.AuthStore;
import io.metastore.command.Command;
import io.metastore.command.TenantChange;
import io.metastore.command.TenantChange.Action;
import io.metastore.command.TenantOutcome;
import io.metastore.command.TenantRecord;
import io.metastore.mvcc.hash.HashAnswer;
import io.metastore.tenant.PlaceRules;
import io.metastore.tenant.Register;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A cluster of three with users, whose tenants are in the real register, under its real rules. */
final class PoolCluster extends Cluster {
    private static final int MEMBERS = 3;

    /** The connections that have come while a tenant was arriving. */
    long arrivals;

    /** The calls of clients that are still open. */
    long openCalls;

    PoolCluster(World world, String name, long id) {
        super(world, name, id, false, 1);
        new Source(this).enableUsers();
        observer = () -> {};
        share();
    }

    /** The members apply everything at the same moment, so one state stands for all. */
    private void share() {
        members.addAll(Collections.nCopies(MEMBERS - members.size(), leader()));
        followRegister();
    }

    @Override
    void restore(@Nullable Path snapshot) {
        members.subList(1, members.size()).clear();
        tenants.clear();
        super.restore(snapshot);
        share();
    }

    private void followRegister() {
        Register register = leader().stores.tenants().register();
        for (Cluster known : List.copyOf(tenants.values())) {
            if (register.numbered(((Resident) known).number) == null) {
                tenants.remove(known.name);
                List.copyOf(calls).stream()
                        .filter(call -> call.reaches(known))
                        .forEach(call -> call.end(EtcdError.TENANT_GONE.toStatus()));
            }
        }
        register.all()
                .forEach(one -> tenants.computeIfAbsent(one.getName(), added -> new Resident(one)));
    }

    @Nullable Resident resident(String tenant) {
        return (Resident) tenants.get(tenant);
    }

    /** Returns the record afterwards, or throws as a member does. */
    @CanIgnoreReturnValue
    TenantRecord change(TenantChange.Builder change) {
        var outcome =
                (TenantOutcome)
                        ((Outcome.Answered)
                                        apply(
                                                Command.newBuilder()
                                                        .setTenantChange(change.setTenantsMax(10))))
                                .response();
        followRegister();
        if (!outcome.hasTenant()) {
            Status status =
                    outcome.getRejection() == TenantOutcome.Rejection.NOT_FOUND
                            ? Status.NOT_FOUND
                            : Status.FAILED_PRECONDITION;
            throw status.withDescription(outcome.getReason()).asRuntimeException();
        }
        return outcome.getTenant();
    }

    static TenantChange.Builder change(Action action, String tenant) {
        return TenantChange.newBuilder()
                .setAction(action)
                .setValues(TenantRecord.newBuilder().setName(tenant));
    }

    @Override
    @Nullable Message respond(Message request) {
        return switch (request) {
            case GetTenantRequest get ->
                    TenantResponse.newBuilder().setTenant(existing(get.getName()).info()).build();
            case PlaceTenantRequest step -> {
                change(placing(step));
                Resident placed = resident(step.getName());
                yield placed == null
                        ? TenantResponse.getDefaultInstance()
                        : TenantResponse.newBuilder().setTenant(placed.info()).build();
            }
            case ListRepeatableWritesRequest list ->
                    AuthStore.withTokens(
                            ListRepeatableWritesResponse.getDefaultInstance(),
                            existing(list.getName()).leader().engine);
            default -> null;
        };
    }

    private Resident existing(String tenant) {
        Resident found = resident(tenant);
        if (found == null) {
            throw Status.NOT_FOUND
                    .withDescription("there is no tenant " + tenant)
                    .asRuntimeException();
        }
        return found;
    }

    private TenantChange.Builder placing(PlaceTenantRequest step) {
        boolean adds = step.getPlace() == TenantPlace.COPYING && !step.getDiscard();
        TenantChange.Builder change =
                change(
                        adds ? Action.ADD : step.getDiscard() ? Action.DISCARD : Action.PLACE,
                        step.getName());
        change.setExpectedPlace(step.getExpectedPlace())
                .setExpectedGeneration(step.getExpectedGeneration());
        change.getValuesBuilder()
                .setIdSeed(step.getClusterId() ^ id)
                .setPlace(step.getPlace())
                .setGeneration(step.getGeneration())
                .setOtherCluster(step.getOtherCluster())
                .addAllHosts(step.getSettings().getHosts().getValuesList())
                .setLimits(step.getSettings().getLimits());
        return change;
    }

    @Override
    ListTenantsResponse listing(boolean brief) {
        var listing = ListTenantsResponse.newBuilder();
        tenants.values().forEach(tenant -> listing.addTenants(((Resident) tenant).info()));
        return listing.build();
    }

    /** One of its tenants. */
    final class Resident extends Cluster {
        private final int number;

        private Resident(TenantRecord record) {
            super(
                    PoolCluster.this.world,
                    record.getName(),
                    PoolCluster.this.id ^ record.getIdSeed(),
                    false,
                    PoolCluster.this);
            number = record.getNumber();
            members.addAll(Collections.nCopies(MEMBERS, home.leader().tenants.get(number)));
        }

        private TenantRecord record() {
            return Objects.requireNonNull(
                    home.leader().stores.tenants().register().numbered(number));
        }

        private StandbyState mode() {
            return leader().stores.standby().applied();
        }

        TenantPhase phase() {
            return PlaceRules.phase(record(), mode());
        }

        TenantInfo info() {
            TenantRecord record = record();
            var info =
                    TenantInfo.newBuilder()
                            .setName(name)
                            .setClusterId(id)
                            .setPlace(record.getPlace())
                            .setGeneration(record.getGeneration())
                            .setOtherCluster(record.getOtherCluster())
                            .setMode(mode().getMode().name().toLowerCase(Locale.ROOT))
                            .setLoad(
                                    TenantLoad.newBuilder()
                                            .setArrivals(arrivals)
                                            .setRequests(openCalls));
            info.getSettingsBuilder()
                    .setLimits(record.getLimits())
                    .getHostsBuilder()
                    .addAllValues(record.getHostsList());
            return info.build();
        }

        @Override
        @CanIgnoreReturnValue
        Outcome apply(Command.Builder command) {
            if (resident(name) != this) {
                throw EtcdError.TENANT_GONE.toStatus().asRuntimeException();
            }
            Outcome outcome = home.apply(command.setTenant(number));
            observer.run();
            return outcome;
        }

        @Override
        StandbyStatusResponse completed(StandbyStatusResponse.Builder status) {
            boolean copy =
                    record().getPlace() == TenantPlace.COPYING
                            || record().getPlace() == TenantPlace.ARRIVING;
            return super.completed(status).toBuilder()
                    .setClusterId(copy ? home.id ^ number : id)
                    .build();
        }

        @Override
        @Nullable Message respond(Message request) {
            if (resident(name) != this) {
                throw EtcdError.TENANT_GONE.toStatus().asRuntimeException();
            } else if (request instanceof AlarmRequest) {
                return AlarmResponse.getDefaultInstance();
            } else if (request instanceof HashKVRequest hash) {
                try {
                    HashAnswer answer = leader().stores.keys().hasher().at(hash.getRevision());
                    return HashKVResponse.newBuilder()
                            .setHeader(
                                    ResponseHeader.newBuilder()
                                            .setRevision(answer.currentRevision()))
                            .setHash(answer.hash().hash())
                            .setCompactRevision(answer.hash().compactRevision())
                            .build();
                } catch (EtcdException e) {
                    throw e.error().toStatus().asRuntimeException();
                }
            }
            return null;
        }
    }
}
