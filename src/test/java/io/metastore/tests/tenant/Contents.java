package io.metastore.tests.tenant;

import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AuthRoleListRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Dump;
import io.metastore.tests.client.Tenants;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a tenant contains, for comparisons. */
final class Contents {
    private Contents() {}

    /** Its revision, keys, history, leases, users, roles and alarms, as root sees them. */
    static List<Object> of(Client root) {
        long revision = root.revision();
        return List.of(
                revision,
                Dump.keys(root, revision),
                Dump.hash(root, revision),
                Dump.leases(root),
                root.auth().authStatus(AuthStatusRequest.getDefaultInstance()).toBuilder()
                        .clearHeader()
                        .build(),
                root.auth().userList(AuthUserListRequest.getDefaultInstance()).getUsersList(),
                root.auth().roleList(AuthRoleListRequest.getDefaultInstance()).getRolesList(),
                root.maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsList());
    }

    /** The same for all tenants of a member and for "default", by name. */
    static Map<String, List<Object>> ofAll(Client administrator) {
        Map<String, List<Object>> all = new TreeMap<>();
        for (TenantInfo tenant : new Tenants(administrator).list()) {
            all.put(
                    tenant.getName(),
                    List.of(
                            tenant.getSettings(),
                            tenant.getMode(),
                            of(administrator.inTenant(tenant.getName()))));
        }
        all.put("default", of(administrator));
        return all;
    }
}
