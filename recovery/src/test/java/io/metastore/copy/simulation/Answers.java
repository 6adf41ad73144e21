package io.metastore.copy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.admin.ListIndexesResponse;
import io.metastore.api.admin.StandbyStatusRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthStatusResponse;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.AuthUserListResponse;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.AuthenticateResponse;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.api.etcdserverpb.LeaseLeasesResponse;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.SnapshotResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.ListTenantsRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantResponse;
import io.metastore.apply.Outcome;
import io.metastore.auth.AuthState;
import io.metastore.command.Command;
import io.metastore.command.ModeChange;
import io.metastore.command.StandbyOutcome;
import io.metastore.mvcc.Change;
import io.metastore.mvcc.HistoryPage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * What a member responds in one call, with those habits of etcd that its followers have to bear.
 */
final class Answers {
    private static final int PART_BYTES = 32 << 10;
    private static final int FRAGMENT_BYTES = 2 << 20;

    /** The client would renew the token by the real clock, so it is told nothing useful. */
    private static final String NEVER =
            Base64.getUrlEncoder()
                    .encodeToString("{\"exp\":9000000000}".getBytes(StandardCharsets.UTF_8));

    final Cluster cluster;
    private final int index;
    private final Store member;
    private final Deque<Message> ready = new ArrayDeque<>();
    private boolean complete;
    private @Nullable WatchCreateRequest watch;
    private long nextRevision;
    private long workMillis;

    Answers(Cluster cluster, int index) {
        this.cluster = cluster;
        this.index = index;
        this.member = cluster.members.get(index);
    }

    void receive(Message request, String token) {
        cluster.requests++;
        if (!(request instanceof AuthenticateRequest || request instanceof StatusRequest)) {
            check(token);
        }
        if (request instanceof WatchRequest watching) {
            watch(watching);
            return;
        }
        // These need no leader.
        if (request instanceof SnapshotRequest) {
            snapshot();
        } else if (request instanceof LeaseLeasesRequest) {
            var leases = LeaseLeasesResponse.newBuilder();
            member.leases().keySet().forEach(id -> leases.addLeasesBuilder().setID(id));
            ready.add(leases.build());
        } else if (request instanceof StatusRequest) {
            ready.add(
                    StatusResponse.newBuilder()
                            .setHeader(header())
                            .setLeader(1)
                            .setRaftAppliedIndex(member.lags ? 0 : cluster.home.identity.index())
                            .setVersion("3.7.3")
                            .build());
        } else if (member.lags) {
            return;
        } else {
            ready.add(current(request));
        }
        complete = true;
    }

    private ResponseHeader header() {
        return ResponseHeader.newBuilder()
                .setClusterId(cluster.id)
                .setMemberId(index + 1)
                .setRaftTerm(cluster.home.identity.term())
                .setRevision(member.revision())
                .build();
    }

    private String tokenStart() {
        return "%d-%d.%s."
                .formatted(
                        cluster.home.incarnation,
                        signingIn().stores.auth().state().revision(),
                        NEVER);
    }

    private Store signingIn() {
        return cluster.home.members.get(index);
    }

    /**
     * Like a JWT, a token ends after its time also while it is in use, and with each change of
     * users.
     */
    private void check(String token) {
        if (!signingIn().stores.auth().state().isEnabled() || signingIn().lags) {
            return;
        }
        String start = tokenStart();
        if (token.isEmpty()) {
            throw failure(EtcdError.USER_EMPTY);
        } else if (!token.startsWith(start)) {
            throw failure(EtcdError.AUTH_OLD_REVISION);
        } else if (Long.parseLong(token.substring(start.length())) < cluster.world.now()) {
            throw failure(EtcdError.INVALID_AUTH_TOKEN);
        }
    }

    private static StatusRuntimeException failure(EtcdError error) {
        return error.toStatus().asRuntimeException();
    }

    private Message current(Message request) {
        AuthState users = member.stores.auth().state();
        Message special = cluster.respond(request);
        if (special != null) {
            return special;
        } else if (request instanceof RangeRequest range) {
            if (range.getRevision() > 0
                    && range.getRevision() < member.stores.keys().compactRevision()) {
                throw failure(EtcdError.COMPACTED);
            } else if (range.getRevision() > member.revision()) {
                throw failure(EtcdError.FUTURE_REVISION);
            }
            return RangeResponse.newBuilder().setHeader(header()).build();
        } else if (request instanceof AuthStatusRequest) {
            return AuthStatusResponse.newBuilder()
                    .setEnabled(users.isEnabled())
                    .setAuthRevision(users.revision())
                    .build();
        } else if (request instanceof AuthenticateRequest) {
            if (!signingIn().stores.auth().state().isEnabled()) {
                throw failure(EtcdError.AUTH_NOT_ENABLED);
            }
            return AuthenticateResponse.newBuilder()
                    .setToken(tokenStart() + (cluster.world.now() + cluster.tokenMillis))
                    .build();
        } else if (request instanceof AuthUserListRequest) {
            return AuthUserListResponse.newBuilder().addAllUsers(users.userNames()).build();
        } else if (request instanceof LeaseTimeToLiveRequest lease) {
            return LeaseTimeToLiveResponse.newBuilder()
                    .setGrantedTTL(member.leases().getOrDefault(lease.getID(), 0L))
                    .build();
        } else if (cluster.etcd) {
            throw Status.UNIMPLEMENTED.withDescription("unknown service").asRuntimeException();
        } else if (request instanceof HistoryRequest lineage) {
            return cluster.home.identity.respond(lineage, cluster.id ^ cluster.home.id);
        } else if (request instanceof ListIndexesRequest) {
            var listed = ListIndexesResponse.newBuilder();
            member.stores
                    .indexes()
                    .declared()
                    .forEach(one -> listed.addIndexesBuilder().setIndex(one));
            return listed.build();
        } else if (request instanceof ChangeModeRequest change) {
            var epoch =
                    ModeChange.newBuilder()
                            .setRequest(change)
                            .setEpoch(cluster.world.random.nextLong() | 1);
            return proposed(Command.newBuilder().setModeChange(epoch));
        } else if (request instanceof ListTenantsRequest list) {
            return cluster.listing(list.getBrief());
        } else if (request instanceof AddTenantRequest add) {
            if (cluster.tenants.containsKey(add.getName())) {
                throw Status.ALREADY_EXISTS.asRuntimeException();
            }
            var _ = cluster.addTenant(add.getName(), add.getSettings(), add.getAwaitsData());
            return TenantResponse.getDefaultInstance();
        } else if (request instanceof RemoveTenantRequest remove) {
            if (!cluster.tenants.containsKey(remove.getName())) {
                throw Status.NOT_FOUND.asRuntimeException();
            }
            cluster.removeTenant(remove.getName());
            return TenantResponse.getDefaultInstance();
        } else if (request instanceof SetTenantRequest set) {
            if (!cluster.tenants.containsKey(set.getName())) {
                throw Status.NOT_FOUND.asRuntimeException();
            }
            if (cluster.tenants.get(set.getName()).refusesSettings
                    || cluster.isTaken(set.getName(), set.getSettings())) {
                throw Status.ALREADY_EXISTS
                        .withDescription("another tenant has this host name")
                        .asRuntimeException();
            }
            assertThat(set.getSettings().getCopied()).isTrue();
            cluster.setTenant(set.getName(), set.getSettings());
            return TenantResponse.getDefaultInstance();
        } else if (request instanceof ImportRequest && cluster.limited) {
            throw failure(EtcdError.TENANT_WRITES);
        } else if (request instanceof ImportRequest part) {
            return proposed(Command.newBuilder().setImportPart(part));
        }
        assertThat(request).isInstanceOf(StandbyStatusRequest.class);
        return cluster.status();
    }

    private Message proposed(Command.Builder command) {
        var outcome = (StandbyOutcome) ((Outcome.Answered) cluster.apply(command)).response();
        if (!outcome.getRejection().isEmpty()) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(outcome.getRejection())
                    .asRuntimeException();
        }
        return cluster.completed(outcome.getStatus().toBuilder());
    }

    private void snapshot() {
        byte[] file = cluster.sentSnapshot.apply(member.snapshot());
        for (int from = 0; from < file.length; from += PART_BYTES) {
            ready.add(
                    SnapshotResponse.newBuilder()
                            .setBlob(
                                    ByteString.copyFrom(
                                            file, from, Math.min(PART_BYTES, file.length - from)))
                            .build());
        }
    }

    private void watch(WatchRequest request) {
        if (request.hasCreateRequest()) {
            watch = request.getCreateRequest();
            nextRevision = request.getCreateRequest().getStartRevision();
            ready.add(WatchResponse.newBuilder().setHeader(header()).setCreated(true).build());
        } else if (nextRevision > member.revision()) {
            ready.add(WatchResponse.newBuilder().setHeader(header()).setWatchId(-1).build());
        }
    }

    /** Null if there is none now. */
    @Nullable Message next() {
        workMillis = 0;
        WatchCreateRequest watching = watch;
        if (ready.isEmpty() && watching != null && nextRevision <= member.revision()) {
            events(watching);
        }
        return ready.poll();
    }

    private void events(WatchCreateRequest watching) {
        var response = WatchResponse.newBuilder().setHeader(header());
        long compacted = member.stores.keys().compactRevision();
        if (nextRevision < compacted) {
            watch = null;
            ready.add(response.setCanceled(true).setCompactRevision(compacted).build());
            return;
        }
        HistoryPage page = member.events(nextRevision);
        nextRevision = page.nextRevision();
        if (watching.getRangeEnd().isEmpty()) {
            return;
        }
        long bytes = 0;
        for (Change change : page.changes()) {
            // The row that marks a jump of the revision is in no range of a watch.
            if (change.kv().getKey().isEmpty()) {
                continue;
            }
            if (watching.getFragment() && bytes >= FRAGMENT_BYTES) {
                // etcd measures a fragment again after each event: a minute for 45,000 of them.
                workMillis +=
                        cluster.etcd
                                ? (long) response.getEventsCount()
                                        * response.getEventsCount()
                                        / 35_000
                                : 0;
                ready.add(response.setFragment(true).build());
                response.clearEvents().clearFragment();
                bytes = 0;
            }
            Event event = change.event(false);
            bytes += event.getSerializedSize();
            response.addEvents(event);
        }
        if (response.getEventsCount() > 0) {
            ready.add(response.build());
        }
    }

    /** How long the last response has taken to make. */
    long workMillis() {
        return workMillis;
    }

    boolean isComplete() {
        return complete && ready.isEmpty();
    }
}
