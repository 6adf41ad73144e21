package io.metastore.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AuthWriterTest {
    private final MemoryEngine engine = new MemoryEngine();
    private final AuthStore store = new AuthStore(engine);

    private void add(WriteBatch batch, String user) {
        UserChanges.add(store.write(batch), AuthUserAddRequest.newBuilder().setName(user).build());
    }

    /** Commands about tokens are frequent, and there may be many users. */
    @Test
    void a_state_keeps_its_users_and_shares_them_until_they_change() {
        try (WriteBatch batch = engine.begin()) {
            add(batch, "root");
            UserChanges.grantRole(
                    store.write(batch),
                    AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
            AuthState before = store.state();

            store.write(batch).enable();
            store.write(batch).offerTokenKey(ByteString.copyFromUtf8("key"));
            assertThat(store.state().all()).isSameAs(before.all());

            add(batch, "alice");
            assertThat(before.userNames()).containsExactly("root");
            assertThat(store.state().userNames()).containsExactly("alice", "root");
        }
    }

    @Test
    void a_change_does_not_copy_the_other_users_and_roles() {
        var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (WriteBatch batch = engine.begin()) {
            for (int i = 0; i < 5_000; i++) {
                addWithRole(batch, "name" + i);
            }
            long before = thread.getCurrentThreadAllocatedBytes();

            addWithRole(batch, "last");

            assertThat(thread.getCurrentThreadAllocatedBytes() - before).isBetween(1L, 50_000L);
        }
    }

    @Test
    void after_any_changes_the_state_is_the_one_that_its_rows_give() {
        var random = new Random(1);
        try (WriteBatch batch = engine.begin()) {
            for (int i = 0; i < 3_000; i++) {
                String name = "n\u00e4me" + random.nextInt(500);
                if (store.state().role(name) != null) {
                    var delete = AuthRoleDeleteRequest.newBuilder().setRole(name);
                    RoleChanges.delete(store.write(batch), delete.build());
                } else if (store.state().user(name) != null) {
                    var delete = AuthUserDeleteRequest.newBuilder().setName(name);
                    UserChanges.delete(store.write(batch), delete.build());
                } else {
                    addWithRole(batch, name);
                }
            }

            AuthState read = AuthRows.read(batch);

            assertThat(store.state().memoryBytes()).isEqualTo(read.memoryBytes()).isPositive();
            assertThat(store.state().roleNames()).isEqualTo(read.roleNames());
            assertThat(store.state().userNames())
                    .isEqualTo(read.userNames())
                    .isSortedAccordingTo(AuthState.BY_BYTES)
                    .allMatch(name -> Objects.equals(store.state().user(name), read.user(name)));
        }
    }

    private void addWithRole(WriteBatch batch, String name) {
        add(batch, name);
        RoleChanges.add(store.write(batch), AuthRoleAddRequest.newBuilder().setName(name).build());
        UserChanges.grantRole(
                store.write(batch),
                AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
    }
}
