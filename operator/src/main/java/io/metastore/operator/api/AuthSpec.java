package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The users and roles of a cluster. */
public record AuthSpec(
        @Size(max = 64) @JsonPropertyDescription("Roles with their permissions.")
                @Nullable List<RoleSpec> roles,
        @Size(max = 64)
                @JsonPropertyDescription(
                        "Users. Each one gets a secret with a certificate that identifies it.")
                @Nullable List<UserSpec> users,
        @JsonPropertyDescription(
                        "Delete removes all users and roles that are not listed here, and Keep none. By default, the operator removes only those that were listed before.")
                @Nullable UnlistedPolicy unlisted) {

    public List<RoleSpec> rolesOrEmpty() {
        return roles == null ? List.of() : roles;
    }

    public List<UserSpec> usersOrEmpty() {
        return users == null ? List.of() : users;
    }
}
