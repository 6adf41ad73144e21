package io.metastore.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.authpb.User;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuthWriterTest {
    private final MemoryEngine engine = new MemoryEngine();
    private final AuthStore store = new AuthStore(engine);

    private void add(WriteBatch batch, String user) {
        UserChanges.add(store.write(batch), AuthUserAddRequest.newBuilder().setName(user).build());
    }

    /** Commands about tokens are frequent, and there may be many users. */
    @Test
    void users_are_only_copied_when_they_change() {
        try (WriteBatch batch = engine.begin()) {
            add(batch, "root");
            UserChanges.grantRole(
                    store.write(batch),
                    AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
            Map<String, User> users = store.state().users();

            store.write(batch).enable();
            store.write(batch).offerTokenKey(ByteString.copyFromUtf8("key"));
            assertThat(store.state().users()).isSameAs(users);

            add(batch, "alice");
            assertThat(users).containsOnlyKeys("root");
            assertThat(store.state().users()).containsOnlyKeys("root", "alice");
        }
    }
}
