package io.metastore.copy.simulation;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.command.Command;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The cluster that is copied, what its clients do to it, and every state that it has had. */
final class Source {
    private record Moment(long millis, State state) {}

    final Cluster cluster;

    private final World world;
    private final List<Moment> moments = new ArrayList<>();
    private final Set<State> states = new HashSet<>();
    private final Map<ByteString, Long> digests = new HashMap<>();
    private final Deque<String> users = new ArrayDeque<>();
    private final Deque<Long> leases = new ArrayDeque<>();
    private long revision = 1;
    private long keys;
    private int names;

    Source(World world, boolean etcd) {
        this(new Cluster(world, "source", 1, etcd, 3));
    }

    Source(Cluster cluster) {
        this.world = cluster.world;
        this.cluster = cluster;
        cluster.observer = this::observe;
        observe();
    }

    private void observe() {
        Store leader = cluster.leader();
        while (revision < leader.revision()) {
            HistoryPage page = leader.events(revision + 1);
            revision = page.nextRevision() - 1;
            page.changes()
                    .forEach(change -> count(change.type() == Event.EventType.PUT, change.kv()));
        }
        var state = new State(revision, keys, State.users(leader.stores));
        if (moments.isEmpty() || !state.equals(now())) {
            moments.add(new Moment(world.now(), state));
            states.add(state);
            states.add(state.withoutUsers());
        }
    }

    private void count(boolean lives, KeyValue version) {
        long digest = lives ? State.digest(version) : 0;
        Long before =
                lives ? digests.put(version.getKey(), digest) : digests.remove(version.getKey());
        keys += digest - (before == null ? 0 : before);
    }

    State now() {
        return moments.get(moments.size() - 1).state();
    }

    /** Whether it has ever had this state, which may be one without users. */
    boolean had(State state) {
        return states.contains(state);
    }

    /** The states that it has had at some time of a period. */
    List<State> between(long fromMillis, long toMillis) {
        List<State> found = new ArrayList<>();
        for (int i = moments.size() - 1; i >= 0; i--) {
            Moment moment = moments.get(i);
            if (moment.millis() <= toMillis) {
                found.add(moment.state());
            }
            if (moment.millis() < fromMillis) {
                break;
            }
        }
        return found;
    }

    /** The users that it has had together with some keys, or up to so long before. */
    List<String> usersWith(State state, long millis) {
        int last = moments.size() - 1;
        while (!moments.get(last).state().withoutUsers().equals(state.withoutUsers())) {
            last--;
        }
        long time = moments.get(last).millis();
        return between(time - millis, time).stream().map(State::users).toList();
    }

    void restore(@Nullable Path snapshot) {
        cluster.observer = () -> {};
        cluster.restore(snapshot);
        leases.clear();
        leases.addAll(cluster.leader().leases().keySet());
        users.retainAll(cluster.leader().stores.auth().state().userNames());
        digests.clear();
        keys = 0;
        try (ReadTxn read = cluster.leader().stores.keys().read()) {
            revision = read.revision();
            read.visit(
                    KeyRange.everything(),
                    version -> {
                        count(true, version);
                        return true;
                    });
        }
        cluster.observer = this::observe;
        observe();
    }

    private PutRequest.Builder putRequest(String key, int bytes) {
        byte[] value = new byte[bytes];
        world.random.nextBytes(value);
        // Versions resemble each other, so that the stores keep deltas.
        Arrays.fill(value, bytes / 2, bytes, (byte) 1);
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(value));
    }

    void put(String key, int bytes) {
        cluster.apply(Command.newBuilder().setPut(putRequest(key, bytes)));
    }

    /** In one revision. */
    void putAll(String prefix, int count, int bytes) {
        var txn = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            txn.addSuccessBuilder().setRequestPut(putRequest(prefix + i, bytes));
        }
        cluster.apply(Command.newBuilder().setTxn(txn));
    }

    void delete(String prefix) {
        cluster.apply(
                Command.newBuilder()
                        .setDeleteRange(
                                DeleteRangeRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8(prefix))
                                        .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))));
    }

    void compact(long revisionsKept) {
        cluster.apply(
                Command.newBuilder()
                        .setCompaction(
                                CompactionRequest.newBuilder()
                                        .setRevision(Math.max(1, revision - revisionsKept))));
    }

    void enableUsers() {
        addUser("root");
        cluster.apply(
                Command.newBuilder()
                        .setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName("root")));
        cluster.apply(
                Command.newBuilder()
                        .setAuthUserGrantRole(
                                AuthUserGrantRoleRequest.newBuilder()
                                        .setUser("root")
                                        .setRole("root")));
        cluster.apply(Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance()));
    }

    private void addUser(String name) {
        cluster.apply(
                Command.newBuilder().setAuthUserAdd(AuthUserAddRequest.newBuilder().setName(name)));
    }

    /** Adds one, or deletes the oldest of three. */
    void changeUsers() {
        if (users.size() < 3) {
            users.add("user" + ++names);
            addUser(users.getLast());
        } else {
            cluster.apply(
                    Command.newBuilder()
                            .setAuthUserDelete(
                                    AuthUserDeleteRequest.newBuilder().setName(users.remove())));
        }
    }

    /** Grants one, with or without a key, or revokes the oldest of five. */
    void changeLeases() {
        if (leases.size() >= 5) {
            cluster.apply(
                    Command.newBuilder()
                            .setLeaseRevoke(
                                    LeaseRevokeRequest.newBuilder().setID(leases.remove())));
            return;
        }
        long id = ++names;
        leases.add(id);
        cluster.apply(
                Command.newBuilder()
                        .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(100 + id)));
        if (world.happens(2)) {
            cluster.apply(
                    Command.newBuilder().setPut(putRequest("lock/" + id % 7, 8).setLease(id)));
        }
    }

    /** What clients usually do. */
    void change() {
        if (world.happens(8)) {
            changeLeases();
        } else if (world.happens(8)) {
            delete("key/" + world.random.nextInt(10, 50));
        } else {
            put("key/" + world.random.nextInt(10, 50), world.random.nextInt(200));
        }
    }
}
