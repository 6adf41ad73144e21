package io.metastore.tests.releases;

import static io.metastore.tests.client.Requests.timeToLive;

import com.google.errorprone.annotations.FormatMethod;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.RevisionTimesRequest;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthRoleGetRequest;
import io.metastore.api.etcdserverpb.AuthRoleListRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthStatusResponse;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.HashKVResponse;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberListResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Dump;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * Everything that a member has stored, as lines of text. Recordings contain these lines, so their
 * form must not change. The hash is that of the history: the one of the whole state changes with
 * every start, which writes to the log.
 */
final class Contents {
    /** Starts the lines that a restored backup does not keep, because it is a new cluster. */
    private static final String CLUSTER = "cluster ";

    private final Client client;
    private final List<String> lines = new ArrayList<>();

    private Contents(Client client) {
        this.client = client;
    }

    /**
     * @param client that of root, for a member that has been compacted and gets no writes
     */
    static List<String> of(Client client, Recording recording) {
        Contents contents = new Contents(client);
        contents.addHistory();
        contents.addLeases();
        if (recording.hasLevelSix()) {
            contents.addTimes();
        }
        if (recording.hasUsers()) {
            contents.addUsers();
            contents.addRoles();
        }
        contents.addCluster();
        return contents.lines;
    }

    static List<String> withoutCluster(List<String> lines) {
        return lines.stream().filter(line -> !line.startsWith(CLUSTER)).toList();
    }

    /** The values, leases, users and roles, which every copy of a cluster must have. */
    static List<String> present(Client client) {
        Contents contents = new Contents(client);
        contents.lines.addAll(values(client));
        contents.addLeases();
        contents.addUsers();
        contents.addRoles();
        return contents.lines;
    }

    /** The same from the lines of {@link #of}. */
    static List<String> present(List<String> lines) {
        return lines.stream()
                .filter(line -> line.matches("(value|lease|auth|user|role|permission) .*"))
                .toList();
    }

    /** The current keys and values, which are all that an export contains. */
    static List<String> values(Client client) {
        return Dump.keys(client, client.revision()).stream()
                .map(kv -> "value " + text(kv.getKey()) + " " + text(kv.getValue()))
                .toList();
    }

    private void addHistory() {
        long last = client.revision();
        HashKVResponse hash =
                client.maintenance().hashKV(HashKVRequest.newBuilder().setRevision(last).build());
        long first = hash.getCompactRevision();
        add("history compacted=%d revision=%d hash=%08x", first, last, hash.getHash());
        for (long revision : List.of(first, last)) {
            Dump.keys(client, revision).forEach(kv -> add("key at=%d %s", revision, text(kv)));
        }
        Dump.events(client, first + 1, last)
                .forEach(event -> add("event %s %s", event.getType(), text(event.getKv())));
        lines.addAll(values(client));
    }

    private void addLeases() {
        for (long id : Dump.leases(client)) {
            LeaseTimeToLiveResponse lease = client.lease().leaseTimeToLive(timeToLive(id));
            List<String> keys = lease.getKeysList().stream().map(Contents::text).sorted().toList();
            add("lease %d granted=%d keys=%s", id, lease.getGrantedTTL(), keys);
        }
    }

    private void addTimes() {
        HashKVResponse hash = client.maintenance().hashKV(HashKVRequest.getDefaultInstance());
        var request = RevisionTimesRequest.newBuilder();
        LongStream.rangeClosed(hash.getCompactRevision(), client.revision())
                .forEach(request::addRevisions);
        add("times %s", client.admin().revisionTimes(request.build()).getUnixSecondsList());
    }

    private void addUsers() {
        AuthStatusResponse status =
                client.auth().authStatus(AuthStatusRequest.getDefaultInstance());
        add("auth enabled=%b revision=%d", status.getEnabled(), status.getAuthRevision());
        for (String user :
                client.auth().userList(AuthUserListRequest.getDefaultInstance()).getUsersList()) {
            var request = AuthUserGetRequest.newBuilder().setName(user).build();
            add(
                    "user %s roles=%s",
                    user, List.copyOf(client.auth().userGet(request).getRolesList()));
        }
    }

    private void addRoles() {
        for (String role :
                client.auth().roleList(AuthRoleListRequest.getDefaultInstance()).getRolesList()) {
            add("role %s", role);
            var request = AuthRoleGetRequest.newBuilder().setRole(role).build();
            for (Permission one : client.auth().roleGet(request).getPermList()) {
                add(
                        "permission %s %s %s %s",
                        role, one.getPermType(), text(one.getKey()), text(one.getRangeEnd()));
            }
        }
    }

    private void addCluster() {
        MemberListResponse list =
                client.cluster().memberList(MemberListRequest.getDefaultInstance());
        add(CLUSTER + "id=%x level=%d", list.getHeader().getClusterId(), level(client));
        list.getMembersList()
                .forEach(
                        member ->
                                add(
                                        CLUSTER + "member %x %s %s",
                                        member.getID(),
                                        member.getName(),
                                        List.copyOf(member.getPeerURLsList())));
    }

    /** The level that a member has applied. */
    static int level(Client client) {
        try {
            return Await.answer(() -> client.admin().version(VersionRequest.getDefaultInstance()))
                    .getLevel();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Code.UNIMPLEMENTED) {
                throw e;
            }
            // The programs of level 0 do not have the service.
            return 0;
        }
    }

    @FormatMethod
    private void add(String format, Object... values) {
        lines.add(String.format(Locale.ROOT, format, values));
    }

    private static String text(KeyValue kv) {
        return String.format(
                Locale.ROOT,
                "%s %s create=%d mod=%d version=%d lease=%d",
                text(kv.getKey()),
                text(kv.getValue()),
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion(),
                kv.getLease());
    }

    private static String text(ByteString bytes) {
        return '"' + TextFormat.escapeBytes(bytes) + '"';
    }
}
