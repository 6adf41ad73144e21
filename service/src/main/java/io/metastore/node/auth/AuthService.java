package io.metastore.node.auth;

import com.google.protobuf.Message;
import io.metastore.api.authpb.Role;
import io.metastore.api.authpb.User;
import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.api.etcdserverpb.AuthDisableResponse;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthEnableResponse;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleAddResponse;
import io.metastore.api.etcdserverpb.AuthRoleDeleteRequest;
import io.metastore.api.etcdserverpb.AuthRoleDeleteResponse;
import io.metastore.api.etcdserverpb.AuthRoleGetRequest;
import io.metastore.api.etcdserverpb.AuthRoleGetResponse;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.metastore.api.etcdserverpb.AuthRoleListRequest;
import io.metastore.api.etcdserverpb.AuthRoleListResponse;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthStatusResponse;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserAddResponse;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordResponse;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteResponse;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.api.etcdserverpb.AuthUserGetResponse;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.AuthUserListResponse;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.auth.PermissionCheck;
import io.metastore.command.Command;
import io.metastore.node.access.Caller;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Shows and changes users and roles, and switches authentication on and off. Stages complete on the
 * caller's executor with the response or an {@code EtcdException}. Any thread.
 */
public final class AuthService {
    /** Throws if authentication must stay as it is, for the sake of other tenants. */
    @FunctionalInterface
    public interface SwitchCheck {
        /** Returns the check to repeat once the switch is applied. */
        Runnable check(boolean on);
    }

    private final SwitchCheck switchCheck;
    private final AuthReader reader;
    private final LinearizableReads reads;
    private final Proposer proposals;
    private final Passwords passwords;

    AuthService(
            AuthReader reader,
            LinearizableReads reads,
            Proposer proposals,
            Passwords passwords,
            SwitchCheck switchCheck) {
        this.switchCheck = switchCheck;
        this.reader = reader;
        this.reads = reads;
        this.proposals = proposals;
        this.passwords = passwords;
    }

    /** Whether authentication is on. Everybody may know that. */
    public CompletionStage<AuthStatusResponse> status(AuthStatusRequest request, Caller caller) {
        return caller.permitted(
                request,
                check -> {},
                () ->
                        reads.linearizable(caller.executor(), caller.trace())
                                .thenApply(point -> reader.status()));
    }

    /** What the client itself may do. Without a leader, as far as this member knows. */
    public CompletionStage<UserAccess> access(Caller caller) {
        String user = caller.principal().user();
        Supplier<CompletionStage<UserAccess>> access =
                () -> CompletableFuture.completedFuture(reader.access(user));
        var request = StatusRequest.getDefaultInstance();
        return reads.latest(caller.executor())
                .thenCompose(
                        point ->
                                user.isEmpty()
                                        ? access.get()
                                        : caller.reading(
                                                request, check -> check.user(user), access));
    }

    public CompletionStage<AuthUserGetResponse> userGet(AuthUserGetRequest request, Caller caller) {
        return read(
                request,
                caller,
                check -> check.user(request.getName()),
                () -> reader.user(request.getName()));
    }

    public CompletionStage<AuthUserListResponse> userList(
            AuthUserListRequest request, Caller caller) {
        return read(request, caller, PermissionCheck::root, () -> reader.users());
    }

    /**
     * Users with their roles, in the order of their names.
     *
     * @param role which role they all have; empty for any
     */
    public CompletionStage<NamedPage<User>> userPage(
            NamedPageRequest request, String role, Caller caller) {
        return read(
                AuthUserListRequest.getDefaultInstance(),
                caller,
                PermissionCheck::root,
                () -> reader.userPage(request, role));
    }

    /** Roles with their permissions, in the order of their names. */
    public CompletionStage<NamedPage<Role>> rolePage(NamedPageRequest request, Caller caller) {
        return read(
                AuthRoleListRequest.getDefaultInstance(),
                caller,
                PermissionCheck::root,
                () -> reader.rolePage(request));
    }

    public CompletionStage<AuthRoleGetResponse> roleGet(AuthRoleGetRequest request, Caller caller) {
        return read(
                request,
                caller,
                check -> check.role(request.getRole()),
                () -> reader.role(request.getRole()));
    }

    public CompletionStage<AuthRoleListResponse> roleList(
            AuthRoleListRequest request, Caller caller) {
        return read(request, caller, PermissionCheck::root, () -> reader.roles());
    }

    private <T> CompletionStage<T> read(
            Message request,
            Caller caller,
            Consumer<PermissionCheck> permission,
            Supplier<T> read) {
        Supplier<CompletionStage<T>> result = () -> CompletableFuture.completedFuture(read.get());
        return reads.linearizable(caller.executor(), caller.trace())
                .thenCompose(point -> caller.reading(request, permission, result));
    }

    /** Before the first user exists, nobody could sign in, so there must be a root user. */
    public CompletionStage<AuthEnableResponse> enable(AuthEnableRequest request, Caller caller) {
        return switched(request, Command.newBuilder().setAuthEnable(request), caller)
                .thenApply(AuthEnableResponse.class::cast);
    }

    public CompletionStage<AuthDisableResponse> disable(AuthDisableRequest request, Caller caller) {
        return switched(request, Command.newBuilder().setAuthDisable(request), caller)
                .thenApply(AuthDisableResponse.class::cast);
    }

    /** The check must see what another member has just acknowledged. */
    private CompletionStage<Message> switched(
            Message request, Command.Builder command, Caller caller) {
        return caller.asRoot(
                request,
                () ->
                        reads.latest(caller.executor())
                                .thenApply(point -> switchCheck.check(command.hasAuthEnable()))
                                .thenCompose(recheck -> rechecked(command, recheck, caller)));
    }

    /** If another change came between the check and the entry, authentication ends up on. */
    private CompletionStage<Message> rechecked(
            Command.Builder command, Runnable recheck, Caller caller) {
        return submit(command, caller)
                .thenCompose(
                        response -> {
                            try {
                                recheck.run();
                                return CompletableFuture.completedFuture(response);
                            } catch (RejectedException exposed) {
                                return command.hasAuthDisable()
                                        ? enableAgain(exposed, caller)
                                        : CompletableFuture.failedFuture(exposed);
                            }
                        });
    }

    private CompletionStage<Message> enableAgain(RejectedException reason, Caller caller) {
        var enable = Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance());
        return proposals
                .submitOwn(enable, caller.executor())
                .thenCompose(enabled -> CompletableFuture.failedFuture(reason));
    }

    public CompletionStage<AuthUserDeleteResponse> userDelete(
            AuthUserDeleteRequest request, Caller caller) {
        var command = Command.newBuilder().setAuthUserDelete(request);
        return change(request, command, AuthUserDeleteResponse.class, caller);
    }

    public CompletionStage<AuthUserGrantRoleResponse> userGrantRole(
            AuthUserGrantRoleRequest request, Caller caller) {
        var command = Command.newBuilder().setAuthUserGrantRole(request);
        return change(request, command, AuthUserGrantRoleResponse.class, caller);
    }

    public CompletionStage<AuthUserRevokeRoleResponse> userRevokeRole(
            AuthUserRevokeRoleRequest request, Caller caller) {
        var command = Command.newBuilder().setAuthUserRevokeRole(request);
        return change(request, command, AuthUserRevokeRoleResponse.class, caller);
    }

    public CompletionStage<AuthRoleAddResponse> roleAdd(AuthRoleAddRequest request, Caller caller) {
        var command = Command.newBuilder().setAuthRoleAdd(request);
        return change(request, command, AuthRoleAddResponse.class, caller);
    }

    public CompletionStage<AuthRoleDeleteResponse> roleDelete(
            AuthRoleDeleteRequest request, Caller caller) {
        var command = Command.newBuilder().setAuthRoleDelete(request);
        return change(request, command, AuthRoleDeleteResponse.class, caller);
    }

    public CompletionStage<AuthRoleGrantPermissionResponse> roleGrantPermission(
            AuthRoleGrantPermissionRequest request, Caller caller) {
        var command = Command.newBuilder().setAuthRoleGrantPermission(request);
        return change(request, command, AuthRoleGrantPermissionResponse.class, caller);
    }

    public CompletionStage<AuthRoleRevokePermissionResponse> roleRevokePermission(
            AuthRoleRevokePermissionRequest request, Caller caller) {
        var command = Command.newBuilder().setAuthRoleRevokePermission(request);
        return change(request, command, AuthRoleRevokePermissionResponse.class, caller);
    }

    /** The password leaves this member only as a hash. */
    public CompletionStage<AuthUserAddResponse> userAdd(AuthUserAddRequest request, Caller caller) {
        AuthUserAddRequest.Builder addition = request.toBuilder().clearPassword();
        return change(
                request,
                () ->
                        hash(request.getPassword(), request.getOptions().getNoPassword(), caller)
                                .thenApply(addition::setHashedPassword)
                                .thenApply(Command.newBuilder()::setAuthUserAdd),
                AuthUserAddResponse.class,
                caller);
    }

    /** An empty password locks the user out, unless the request contains a hash instead. */
    public CompletionStage<AuthUserChangePasswordResponse> userChangePassword(
            AuthUserChangePasswordRequest request, Caller caller) {
        AuthUserChangePasswordRequest.Builder change = request.toBuilder().clearPassword();
        boolean asGiven = request.getPassword().isEmpty();
        return change(
                request,
                () ->
                        hash(request.getPassword(), asGiven, caller)
                                .thenApply(
                                        hash -> asGiven ? change : change.setHashedPassword(hash))
                                .thenApply(Command.newBuilder()::setAuthUserChangePassword),
                AuthUserChangePasswordResponse.class,
                caller);
    }

    /** Hashes a password, unless there is none. */
    private CompletionStage<String> hash(String password, boolean none, Caller caller) {
        return none
                ? CompletableFuture.completedFuture("")
                : passwords
                        .hash(password, caller.origin())
                        .thenApplyAsync(hash -> hash, caller.executor());
    }

    private <T extends Message> CompletionStage<T> change(
            Message request, Command.Builder command, Class<T> type, Caller caller) {
        return change(request, () -> CompletableFuture.completedFuture(command), type, caller);
    }

    /**
     * Proposes a change for root.
     *
     * @param command prepares the command; only called if the caller may propose it
     */
    private <T extends Message> CompletionStage<T> change(
            Message request,
            Supplier<CompletionStage<Command.Builder>> command,
            Class<T> type,
            Caller caller) {
        return caller.asRoot(
                request,
                () ->
                        command.get()
                                .thenCompose(ready -> submit(ready, caller))
                                .thenApply(type::cast));
    }

    private CompletionStage<Message> submit(Command.Builder command, Caller caller) {
        return proposals.submit(caller.authored(command), caller.executor(), caller.trace());
    }
}
