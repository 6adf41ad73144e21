package io.metastore.rest.twins;

import static io.metastore.rest.twins.Twins.CALLER;
import static io.metastore.rest.twins.Twins.join;

import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.DefragmentRequest;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.node.Node;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Calls for members and maintenance. A member that is alone refuses most changes of its cluster.
 */
final class ClusterTwins {
    private static final String OWN_URL = "http://127.0.0.1:1";
    private static final String URLS = "{'peerUrls':['" + OWN_URL + "']}";

    private final Twins twins;
    private final Node grpc;

    ClusterTwins(Twins twins) {
        this.twins = twins;
        this.grpc = twins.grpc();
    }

    void compare() throws Exception {
        status();
        members();
        alarms();
        maintenance();
    }

    private void status() throws Exception {
        for (String path : List.of("/status", "/api/v1/status")) {
            twins.same(
                    "GET",
                    path,
                    "",
                    path.equals("/status") ? "/member/version" : "/data/member/version",
                    () -> grpc.services().maintenance().status().getVersion());
        }
    }

    private void members() throws Exception {
        var cluster = grpc.services().cluster();
        var list = MemberListRequest.getDefaultInstance();
        twins.same(
                "GET",
                "/api/v1/members",
                "",
                "/data/items/0/name",
                () -> join(cluster.memberList(list, CALLER)).getMembers(0).getName());
        var add = MemberAddRequest.newBuilder().addPeerURLs(OWN_URL).build();
        Twins.Twin added = () -> join(cluster.memberAdd(add, CALLER)).toString();
        twins.same("POST", "/api/v1/members", URLS, "/code", added);
        twins.same("POST", "/store/node", OWN_URL, "/code", added);
        var update = MemberUpdateRequest.newBuilder().setID(1).addPeerURLs(OWN_URL).build();
        twins.same(
                "PUT",
                "/api/v1/members/m1",
                URLS,
                "/data/items/0/peerUrls/0",
                () -> join(cluster.memberUpdate(update, CALLER)).getMembers(0).getPeerURLs(0));
        var promote = MemberPromoteRequest.newBuilder().setID(1).build();
        twins.same(
                "POST",
                "/api/v1/members/m1/promote",
                "",
                "/code",
                () -> join(cluster.memberPromote(promote, CALLER)).toString());
        var remove = MemberRemoveRequest.newBuilder().setID(1).build();
        twins.same(
                "DELETE",
                "/api/v1/members/m1",
                "",
                "/code",
                () -> join(cluster.memberRemove(remove, CALLER)).toString());
        twins.same(
                "POST",
                "/api/v1/leader",
                "{'member':'m1'}",
                "/code",
                () -> {
                    join(grpc.services().remoteMembers().moveLeader(1, CALLER));
                    return "OK";
                });
    }

    private void alarms() throws Exception {
        for (Node node : List.of(grpc, twins.rest().node())) {
            join(node.services().maintenance().alarm(alarm(AlarmAction.ACTIVATE), CALLER));
        }
        for (String method : List.of("GET", "DELETE", "GET")) {
            AlarmAction action = method.equals("GET") ? AlarmAction.GET : AlarmAction.DEACTIVATE;
            twins.same(
                    method,
                    "/api/v1/alarms",
                    "",
                    "/data/items/0/alarm",
                    () -> {
                        var alarms =
                                join(grpc.services().maintenance().alarm(alarm(action), CALLER))
                                        .getAlarmsList();
                        return alarms.isEmpty() ? "" : alarms.get(0).getAlarm().name();
                    });
        }
    }

    private static AlarmRequest alarm(AlarmAction action) {
        return AlarmRequest.newBuilder()
                .setAction(action)
                .setAlarm(AlarmType.NOSPACE)
                .setMemberID(1)
                .build();
    }

    private void maintenance() throws Exception {
        var defragment = DefragmentRequest.getDefaultInstance();
        twins.same(
                "POST",
                "/api/v1/defragmentation",
                "",
                "/code",
                () -> {
                    join(
                            grpc.tenant()
                                    .maintenance()
                                    .defragmentation()
                                    .defragment(defragment, CALLER));
                    return "OK";
                });
        var request = twins.rest().http().request("/api/v1/backup").build();
        var backup = twins.rest().http().client().send(request, BodyHandlers.ofByteArray()).body();
        twins.compare("GET", "/api/v1/backup", backup.length + "", () -> backupBytes() + "");
        var compact = CompactionRequest.newBuilder().setRevision(5).build();
        for (int times = 0; times < 2; times++) {
            twins.same(
                    "POST",
                    "/api/v1/compaction",
                    "{'revision':5}",
                    "/code",
                    () -> {
                        join(grpc.tenant().compactions().compact(compact, CALLER));
                        return "OK";
                    });
        }
    }

    private long backupBytes() throws Exception {
        var available = new Semaphore(0);
        var request = SnapshotRequest.getDefaultInstance();
        var backup =
                join(
                        grpc.tenant()
                                .maintenance()
                                .backups()
                                .open(request, CALLER, available::release));
        long bytes = 0;
        while (!backup.isFinished()) {
            var next = backup.poll();
            if (next != null) {
                bytes += next.getBlob().size();
            } else if (!backup.isFinished()) {
                available.acquire();
            }
        }
        backup.close();
        return bytes;
    }
}
