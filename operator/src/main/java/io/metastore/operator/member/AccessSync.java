package io.metastore.operator.member;

import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthGrpc.AuthBlockingStub;
import io.metastore.api.etcdserverpb.AuthRoleGetRequest;
import io.metastore.api.etcdserverpb.AuthRoleListRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.operator.api.AuthSpec;
import io.metastore.operator.api.ManagedAccess;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Compares the users and roles of a cluster with the specified ones, and changes them. */
final class AccessSync {
    private static final long CALL_MILLIS_MAX = 5_000;

    private AccessSync() {}

    /** Authentication is turned on last, when the user root exists. */
    static void run(AuthBlockingStub member, AuthSpec auth, ManagedAccess managed) {
        AccessPlan.changes(roles(member), users(member), auth, managed)
                .forEach(change -> change.call().accept(limited(member)));
        if (!limited(member).authStatus(AuthStatusRequest.getDefaultInstance()).getEnabled()) {
            limited(member).authEnable(AuthEnableRequest.getDefaultInstance());
        }
    }

    private static AuthBlockingStub limited(AuthBlockingStub member) {
        return member.withDeadlineAfter(CALL_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }

    private static Map<String, Set<Permission>> roles(AuthBlockingStub member) {
        Map<String, Set<Permission>> roles = new HashMap<>();
        for (String role :
                limited(member).roleList(AuthRoleListRequest.getDefaultInstance()).getRolesList()) {
            var request = AuthRoleGetRequest.newBuilder().setRole(role).build();
            roles.put(role, new HashSet<>(limited(member).roleGet(request).getPermList()));
        }
        return roles;
    }

    private static Map<String, Set<String>> users(AuthBlockingStub member) {
        Map<String, Set<String>> users = new HashMap<>();
        for (String user :
                limited(member).userList(AuthUserListRequest.getDefaultInstance()).getUsersList()) {
            var request = AuthUserGetRequest.newBuilder().setName(user).build();
            users.put(user, new HashSet<>(limited(member).userGet(request).getRolesList()));
        }
        return users;
    }
}
