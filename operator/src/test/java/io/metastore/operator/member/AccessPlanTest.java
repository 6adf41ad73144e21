package io.metastore.operator.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.metastore.api.authpb.Permission;
import io.metastore.operator.api.AuthSpec;
import io.metastore.operator.api.ManagedAccess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class AccessPlanTest {
    private static final AuthSpec WANTED =
            spec(
                    """
                    roles:
                    - name: reader
                      permissions: [{access: read, prefix: app/}, {access: readwrite, key: lock}]
                    users: [{name: alice, roles: [reader]}]
                    """);

    private final Map<String, Set<Permission>> roles = new HashMap<>();
    private final Map<String, Set<String>> users = new HashMap<>();

    private ManagedAccess managed = ManagedAccess.NONE;

    private static AuthSpec spec(String yaml) {
        return Serialization.unmarshal(yaml, AuthSpec.class);
    }

    private List<String> changes(AuthSpec wanted) {
        return AccessPlan.changes(roles, users, wanted, managed).stream()
                .map(AccessChange::text)
                .toList();
    }

    @Test
    void a_new_cluster_gets_everything() {
        assertThat(changes(WANTED))
                .containsExactly(
                        "add role reader",
                        "grant reader read app/*",
                        "grant reader readwrite lock",
                        "add role root",
                        "add user alice",
                        "give alice the role reader",
                        "add user root",
                        "give root the role root");
    }

    @Test
    void nothing_changes_if_all_is_as_specified() {
        roles.put("root", Set.of());
        roles.put("reader", Permissions.of(WANTED.rolesOrEmpty().get(0)));
        users.put("root", Set.of("root"));
        users.put("alice", Set.of("reader"));

        assertThat(changes(WANTED)).isEmpty();
    }

    @Test
    void what_is_not_specified_is_taken_away_first() {
        roles.put("root", Set.of());
        roles.put("old", Set.of());
        roles.put(
                "reader",
                Permissions.of(
                        spec("""
                                        roles:
                                        - name: reader
                                          permissions:
                                          - {access: readwrite, prefix: app/}
                                          - {access: read, prefix: ''}
                                        """)
                                .rolesOrEmpty()
                                .get(0)));
        users.put("root", Set.of("root"));
        managed = new ManagedAccess(List.of("bob"), List.of("old"));
        users.put("bob", Set.of("old"));
        users.put("alice", Set.of("reader", "root"));

        assertThat(changes(WANTED))
                .containsExactly(
                        "delete user bob",
                        "delete role old",
                        "revoke reader read *",
                        "grant reader read app/*",
                        "grant reader readwrite lock",
                        "take the role root from alice");
    }

    @Test
    void users_and_roles_of_others_are_deleted_only_on_request() {
        roles.putAll(Map.of("root", Set.of(), "plane", Set.of()));
        users.putAll(Map.of("root", Set.of("root"), "plane", Set.of("plane")));

        assertThat(changes(spec("users: []"))).isEmpty();
        assertThat(changes(spec("unlisted: Keep"))).isEmpty();
        assertThat(changes(spec("unlisted: Delete")))
                .containsExactly("delete user plane", "delete role plane");
    }
}
