package io.metastore.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.command.Author;
import io.metastore.mvcc.row.KeyRange;
import java.util.List;
import java.util.function.Function;

/**
 * Checks what the author of a request may do while authentication is on. Each method throws the
 * error that etcd would return if the author lacks a permission. Members decide by it before they
 * propose a request and again when they apply it, so it depends on nothing but the replicated
 * state.
 */
public final class PermissionCheck {
    /** The role that may look at load, status and settings. Only reads ask for it. */
    private static final String OBSERVER = "metastore-observer";

    private final AuthState state;
    private final Author author;
    private final LeaseKeys leaseKeys;

    public PermissionCheck(AuthState state, Author author, LeaseKeys leaseKeys) {
        this.state = state;
        this.author = author;
        this.leaseKeys = leaseKeys;
    }

    public void range(RangeRequest range) {
        read(KeyRange.of(range.getKey(), range.getRangeEnd()));
    }

    /** A key may only get a lease that the author could also revoke. */
    public void put(PutRequest put) {
        KeyRange key = KeyRange.of(put.getKey(), ByteString.EMPTY);
        write(key);
        if (put.getLease() != 0) {
            writeLease(put.getLease());
        }
        if (put.getPrevKv()) {
            read(key);
        }
    }

    public void deleteRange(DeleteRangeRequest deletion) {
        KeyRange range = KeyRange.of(deletion.getKey(), deletion.getRangeEnd());
        write(range);
        if (deletion.getPrevKv()) {
            read(range);
        }
    }

    /** Needs the permissions for both branches, whichever is taken. */
    public void txn(TxnRequest txn) {
        signedIn();
        for (Compare compare : txn.getCompareList()) {
            read(KeyRange.of(compare.getKey(), compare.getRangeEnd()));
        }
        operations(txn.getSuccessList());
        operations(txn.getFailureList());
    }

    private void operations(List<RequestOp> operations) {
        for (RequestOp operation : operations) {
            switch (operation.getRequestCase()) {
                case REQUEST_RANGE -> range(operation.getRequestRange());
                case REQUEST_PUT -> put(operation.getRequestPut());
                case REQUEST_DELETE_RANGE -> deleteRange(operation.getRequestDeleteRange());
                case REQUEST_TXN -> txn(operation.getRequestTxn());
                case REQUEST_NOT_SET -> {}
            }
        }
    }

    /** Needs read permission for all keys of the range. */
    public void read(KeyRange range) {
        keys(Rights::readable, range);
    }

    /** The parts of a range that the author may read, ascending. */
    public List<KeyRange> readable(KeyRange range) {
        Rights rights = keyRights();
        return rights.root() ? List.of(range) : rights.readable().within(range);
    }

    private void write(KeyRange range) {
        keys(Rights::writable, range);
    }

    private void keys(Function<Rights, KeyRanges> kind, KeyRange range) {
        Rights rights = keyRights();
        if (!rights.root() && !kind.apply(rights).cover(range)) {
            throw EtcdError.PERMISSION_DENIED.exception();
        }
    }

    /** Needs write permission for all keys of the lease, because they are deleted with it. */
    public void writeLease(long lease) {
        leaseKeys(Rights::writable, lease);
    }

    /** Needs read permission for all keys of the lease. */
    public void readLease(long lease) {
        leaseKeys(Rights::readable, lease);
    }

    private void leaseKeys(Function<Rights, KeyRanges> kind, long lease) {
        if (author.getMember()) {
            return;
        }
        signedIn();
        Account account = state.account(author.getUser());
        if (account != null && account.rights().root()) {
            return;
        }
        if (leaseKeys.first(lease, new byte[0]) != null
                && !kind.apply(keyRights()).coverAll(from -> leaseKeys.first(lease, from))) {
            throw EtcdError.PERMISSION_DENIED.exception();
        }
    }

    /** Needs the role root. */
    public void root() {
        if (author.getMember()) {
            return;
        }
        signedIn();
        Account account = state.account(author.getUser());
        if (account == null) {
            throw EtcdError.USER_NOT_FOUND.exception();
        }
        if (!account.rights().root()) {
            throw EtcdError.PERMISSION_DENIED.exception();
        }
    }

    /** Needs the role root, or that of an observer. */
    public void observer() {
        role(OBSERVER);
        signedIn();
    }

    /** Users may see themselves; root may see all users. */
    public void user(String name) {
        if (author.getUser().isEmpty() || !author.getUser().equals(name)) {
            root();
        }
    }

    /** Users may see their own roles; root may see all. */
    public void role(String name) {
        Account account = state.account(author.getUser());
        if (account == null || !account.roles().contains(name)) {
            root();
        }
    }

    /** Needs any user. */
    public void signedIn() {
        if (author.getMember()) {
            return;
        }
        if (author.getUser().isEmpty()) {
            throw EtcdError.USER_EMPTY.exception();
        }
        Account account = state.account(author.getUser());
        boolean otherPassword =
                author.getCredential() != 0
                        && (account == null || account.credential() != author.getCredential());
        if (otherPassword) {
            throw EtcdError.INVALID_AUTH_TOKEN.exception();
        }
    }

    /** What the author may do with keys. */
    private Rights keyRights() {
        if (author.getMember()) {
            return Rights.EVERYTHING;
        }
        signedIn();
        if (author.getAuthRevision() != 0 && author.getAuthRevision() < state.revision()) {
            throw EtcdError.AUTH_OLD_REVISION.exception();
        }
        Account account = state.account(author.getUser());
        if (account == null) {
            throw EtcdError.PERMISSION_DENIED.exception();
        }
        return account.rights();
    }
}
